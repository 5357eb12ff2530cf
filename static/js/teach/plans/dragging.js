/** Drag and drop in the filmstrip: a card, and files from outside. */

/** The index before which something would land at this point. @param {HTMLElement} root @param {{x: number, y: number}} point */
function slotAt(root, {x, y}) {
  const boxes = [...root.querySelectorAll('.fs-card')].map(card => card.getBoundingClientRect());
  const row = boxes.findLast(box => box.top <= y) ?? boxes[0];
  return boxes.filter(box => box.top < row.top || (box.top === row.top && box.left + box.width / 2 < x)).length;
}

export class Dragging {
  /** Files may be dropped anywhere on the page; outside the cards they go to its end.
   * @param {HTMLElement} root
   * @param {{move: (from: number, to: number) => void, addFiles: (files: File[], at: number) => void, draw: () => void}} editor */
  constructor(root, editor) {
    this.root = root;
    this.editor = editor;
    /** The index of the part that is dragged; -1 for none. */
    this.from = -1;
    /** Where it would land; -1 while nothing is dragged. */
    this.slot = -1;
    document.addEventListener('dragover', e => this.over(e));
    document.addEventListener('drop', e => this.drop(e));
    document.addEventListener('dragend', () => this.end());
    document.addEventListener('dragleave', e => !e.relatedTarget && this.from < 0 && this.end());
  }

  /** @param {DragEvent} e @param {number} index */
  start(e, index) {
    this.from = index;
    e.dataTransfer?.setData('application/x-plan-part', String(index));
  }

  /** @param {DragEvent} e @returns {number} -1 for what is not ours, such as text that is dragged into a field */
  slotOf(e) {
    if (this.from < 0 && !e.dataTransfer?.types.includes('Files')) return -1;
    if (e.target instanceof Element && e.target.closest('.fs-strip')) return slotAt(this.root, e);
    return this.from < 0 ? slotAt(this.root, {x: Infinity, y: Infinity}) : -1;
  }

  /** @param {DragEvent} e */
  over(e) {
    const slot = this.slotOf(e);
    if (slot >= 0) e.preventDefault();
    if (slot === this.slot) return;
    this.slot = slot;
    this.editor.draw();
  }

  /** @param {DragEvent} e */
  drop(e) {
    const [{from}, slot] = [this, this.slotOf(e)];
    if (slot < 0) return;
    e.preventDefault();
    this.end();
    if (from >= 0) this.editor.move(from, slot > from ? slot - 1 : slot);
    else this.editor.addFiles([...(e.dataTransfer?.files ?? [])], slot);
  }

  end() {
    this.from = this.slot = -1;
    this.editor.draw();
  }
}
