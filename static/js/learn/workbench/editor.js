/**
 * The editor: CodeMirror with Python, our colours, mistakes under their lines, and the lines that the stage is running.
 * It lives in a shadow root, where its styles are style sheets of the script: the page's policy allows no inline ones.
 */

import {
  Compartment,
  Decoration,
  EditorState,
  EditorView,
  HighlightStyle,
  StateEffect,
  StateField,
  WidgetType,
  autocompletion,
  bracketMatching,
  closeBrackets,
  closeBracketsKeymap,
  completionKeymap,
  defaultKeymap,
  drawSelection,
  highlightActiveLine,
  highlightSelectionMatches,
  history,
  historyKeymap,
  indentOnInput,
  indentUnit,
  indentWithTab,
  keymap,
  lineNumbers,
  python,
  search,
  searchKeymap,
  syntaxHighlighting,
  tags,
} from '../../../vendor/codemirror/codemirror.js';
import {h} from '../../core/dom.js';
import {complete} from './completing.js';

/** @typedef {{line: number, words: string, said: string}} Note `words` are ours, `said` Python's */

const THEME = EditorView.theme({
  '&': {height: '100%', color: 'var(--ink)', backgroundColor: 'var(--surface)', fontSize: 'var(--code-size, 14px)'},
  '&.cm-focused': {outline: 'none'},
  '.cm-scroller': {fontFamily: 'var(--mono)', lineHeight: '1.55'},
  '.cm-content': {padding: '10px 0 40vh', caretColor: 'var(--accent)'},
  '.cm-cursor': {borderLeftColor: 'var(--accent)', borderLeftWidth: '2px'},
  '.cm-gutters': {backgroundColor: 'var(--surface)', color: 'var(--muted)', border: 'none', paddingLeft: '4px'},
  '.cm-activeLine': {backgroundColor: 'color-mix(in srgb, var(--accent-soft) 45%, transparent)'},
  '&.cm-focused > .cm-scroller > .cm-selectionLayer .cm-selectionBackground, .cm-selectionBackground': {
    backgroundColor: 'color-mix(in srgb, var(--accent) 28%, transparent) !important',
  },
  '.cm-matchingBracket': {backgroundColor: 'var(--accent-soft) !important', outline: '1px solid var(--line)'},
  '.cm-selectionMatch': {backgroundColor: 'var(--changed)'},
  '.cm-ran': {backgroundColor: 'var(--changed)', boxShadow: 'inset 3px 0 var(--append)'},
  '.cm-wrong': {backgroundColor: 'var(--alarm-soft)', boxShadow: 'inset 3px 0 var(--alarm)'},
  '.cm-note': {
    // Clear borders above and below: the editor does not count margins, and line numbers would stand too high.
    border: 'solid transparent',
    borderWidth: '2px 0 8px',
    margin: '0 12px 0 8px',
    padding: '8px 12px',
    borderRadius: '0 8px 8px 8px / 0 10px 16px 16px',
    backgroundClip: 'padding-box',
    backgroundColor: 'var(--alarm-soft)',
    color: 'var(--ink)',
    fontFamily: 'var(--font)',
    whiteSpace: 'pre-wrap',
  },
  '.cm-note code': {
    display: 'block',
    marginTop: '3px',
    color: 'var(--alarm)',
    fontFamily: 'var(--mono)',
    fontSize: '0.92em',
  },
  '.cm-panels': {backgroundColor: 'var(--paper)', color: 'var(--ink)'},
  '.cm-panels.cm-panels-bottom': {borderTop: '1px solid var(--hairline)'},
  '.cm-button': {backgroundImage: 'none'},
  '.cm-button, .cm-textfield': {
    backgroundColor: 'var(--surface)',
    border: '1px solid var(--line)',
    borderRadius: '7px',
    color: 'var(--ink)',
  },
  '.cm-tooltip': {
    backgroundColor: 'var(--surface)',
    border: '1px solid var(--hairline)',
    borderRadius: '8px',
    color: 'var(--ink)',
    boxShadow: 'var(--shadow)',
  },
  '.cm-tooltip-autocomplete > ul > li[aria-selected]': {backgroundColor: 'var(--accent)', color: 'var(--on-accent)'},
});

const COLOURS = HighlightStyle.define([
  {tag: [tags.keyword, tags.bool, tags.null, tags.self], color: 'var(--code-keyword)'},
  {tag: [tags.string, tags.special(tags.string)], color: 'var(--code-string)'},
  {tag: tags.number, color: 'var(--code-number)'},
  {tag: tags.comment, color: 'var(--muted)', fontStyle: 'italic'},
  {
    tag: [
      tags.definition(tags.variableName),
      tags.function(tags.definition(tags.variableName)),
      tags.definition(tags.className),
    ],
    fontWeight: '650',
  },
]);

/** What CodeMirror itself says. @type {Record<string, Record<string, string>>} */
const PHRASES = {
  zh: {
    Find: '查找',
    Replace: '替换为',
    next: '下一个',
    previous: '上一个',
    all: '全部选中',
    'match case': '区分大小写',
    'by word': '整个词',
    regexp: '正则表达式',
    replace: '替换',
    'replace all': '全部替换',
    close: '关闭',
    'current match': '当前匹配',
    'on line': '在第几行',
    'replaced $ matches': '替换了 $ 处',
    'replaced match on line $': '替换了第 $ 行的一处',
    Completions: '补全',
  },
};

/** Said under a line, for everybody: what only a pointer finds is not there on a phone. */
class Remark extends WidgetType {
  /** @param {Note} note */
  constructor(note) {
    super();
    this.note = note;
  }

  /** @param {Remark} other */
  eq(other) {
    return other.note.words === this.note.words && other.note.said === this.note.said;
  }

  toDOM() {
    const {words, said} = this.note;
    return h('div', {class: 'cm-note'}, said ? [words, h('code', {}, [said])] : [words]);
  }
}

const setNote = StateEffect.define();
const setRan = StateEffect.define();

/** @param {any} effect @param {(state: any, value: any) => any[]} decorate @param {boolean} [stays] also when somebody types */
const decorationField = (effect, decorate, stays = true) =>
  StateField.define({
    create: () => Decoration.none,
    update(/** @type {any} */ old, /** @type {any} */ change) {
      const given = change.effects.find((/** @type {any} */ one) => one.is(effect));
      if (given) return Decoration.set(decorate(change.state, given.value), true);
      return stays || !change.docChanged ? old.map(change.changes) : Decoration.none;
    },
    provide: (/** @type {any} */ field) => EditorView.decorations.from(field),
  });

/** The line, as far as there is one. @param {any} state @param {number} line */
const lineAt = (state, line) => state.doc.line(Math.min(Math.max(1, line), state.doc.lines));

const notes = decorationField(setNote, (state, /** @type {Note|null} */ note) => {
  if (!note) return [];
  const line = lineAt(state, note.line);
  return [
    Decoration.line({class: 'cm-wrong'}).range(line.from),
    Decoration.widget({widget: new Remark(note), block: true, side: 1}).range(line.to),
  ];
});
const ran = decorationField(
  setRan,
  (state, /** @type {number[]} */ lines) =>
    lines.map(line => Decoration.line({class: 'cm-ran'}).range(lineAt(state, line).from)),
  false,
);

export class Editor {
  /** @param {HTMLElement} root @param {{changed: () => void, save: () => void}} page told when somebody has typed, or wants it saved */
  constructor(root, {changed, save}) {
    const shadow = root.attachShadow({mode: 'open'});
    this.words = new Compartment();
    this.spoken = '';
    /** Not typed, but put there. */ this.putting = false;
    /** Of the texts that are not shown, with what can be undone there. @type {Map<string, any>} */ this.states =
      new Map();
    this.shown = 'code';
    this.extensions = [
      lineNumbers(),
      history(),
      drawSelection(),
      indentOnInput(),
      bracketMatching(),
      closeBrackets(),
      autocompletion(),
      EditorState.languageData.of(() => [{autocomplete: complete}]),
      highlightActiveLine(),
      highlightSelectionMatches(),
      search({top: false}),
      syntaxHighlighting(COLOURS),
      python(),
      indentUnit.of('    '),
      EditorState.tabSize.of(4),
      notes,
      ran,
      THEME,
      this.words.of([]),
      keymap.of([
        {
          key: 'Mod-s',
          preventDefault: true,
          run: () => {
            save();
            return true;
          },
        },
        ...closeBracketsKeymap,
        ...defaultKeymap,
        ...searchKeymap,
        ...historyKeymap,
        ...completionKeymap,
        indentWithTab,
      ]),
      EditorView.updateListener.of((/** @type {any} */ update) => {
        if (update.docChanged && !this.putting) changed();
      }),
    ];
    this.view = new EditorView({parent: shadow, root: shadow, extensions: this.extensions});
    // What is typed here is no command for the stage.
    root.addEventListener('keydown', event => event.stopPropagation());
  }

  /** @param {string} label @param {string} lang */
  speak(label, lang) {
    if (this.spoken === label) return;
    this.spoken = label;
    this.view.dispatch({
      effects: this.words.reconfigure([
        EditorView.contentAttributes.of({'aria-label': label}),
        EditorState.phrases.of(PHRASES[lang] ?? {}),
      ]),
    });
  }

  /** Shows the `code` or the `scenario`. @param {string} which @param {string} text what it is by now */
  turn(which, text) {
    if (which === this.shown) return;
    this.states.set(this.shown, this.view.state);
    this.shown = which;
    const kept = this.states.get(which);
    this.spoken = '';
    this.view.setState(
      kept?.doc.toString() === text ? kept : EditorState.create({doc: text, extensions: this.extensions}),
    );
  }

  get length() {
    return this.view.state.doc.lines;
  }

  get text() {
    return this.view.state.doc.toString();
  }

  set text(text) {
    this.putting = true;
    this.view.dispatch({
      changes: {from: 0, to: this.view.state.doc.length, insert: text},
      selection: {anchor: 0},
      scrollIntoView: true,
    });
    this.putting = false;
  }

  /** @param {Note|null} note */
  note(note) {
    if (!note && !this.view.state.field(notes).size) return;
    const seen = note
      ? [EditorView.scrollIntoView(lineAt(this.view.state, note.line).from, {y: 'nearest', yMargin: 90})]
      : [];
    this.view.dispatch({effects: [setNote.of(note), ...seen]});
  }

  /** @param {number[]} lines that an event ran @param {boolean} [seen] also where somebody would have to scroll, who does not type */
  run(lines, seen = false) {
    const there =
      seen && !this.view.hasFocus
        ? [EditorView.scrollIntoView(lineAt(this.view.state, lines[0]).from, {y: 'nearest', yMargin: 90})]
        : [];
    this.view.dispatch({effects: [setRan.of(lines), ...there]});
  }

  /** @param {number} line @param {'center'|'start'} y where it then stands */
  goTo(line, y = 'center') {
    const {from} = lineAt(this.view.state, line);
    this.view.dispatch({selection: {anchor: from}, effects: EditorView.scrollIntoView(from, {y})});
    this.view.focus();
  }
}
