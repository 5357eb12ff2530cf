/** The tree of branches: the old futures that were kept. Small, and every one can be gone back to. */

import {focusDialog, openDialog} from '../../core/dialog.js';
import {button, h} from '../../core/dom.js';
import {Sheet} from './sheet.js';

/** @import {Branch, Ctx} from '../../types.js' */

/** Branches under their parents, in order of birth, with their depth. @param {Branch[]} branches */
export function tree(branches) {
  const known = new Set(branches.map(b => b.id));
  /** @type {{branch: Branch, depth: number}[]} */
  const out = [];
  const visit = (/** @type {any} */ parent, /** @type {number} */ depth) => {
    for (const branch of branches) {
      const mother = branch.parent !== null && known.has(branch.parent) ? branch.parent : null;
      if (mother !== parent) continue;
      out.push({branch, depth});
      visit(branch.id, depth + 1);
    }
  };
  visit(null, 0);
  return out;
}

export class BranchesDialog extends Sheet {
  /** @param {Ctx} ctx */
  constructor(ctx) {
    super('branches', ctx);
    ctx.store.subscribe(what => {
      if (what !== 'branches' || !this.dialog.open) return;
      this.draw();
      focusDialog(this.dialog);
    });
  }

  open() {
    this.draw();
    openDialog(this.dialog);
  }

  draw() {
    const {ctx} = this;
    const may = ctx.actions.enabled('branch.switch');
    const rows = tree(ctx.store.branches).map(({branch, depth}) => this.row(branch, depth, may));
    this.fill(may === true ? 'lead' : 'viewer', h('ol', {class: 'tree'}, rows));
  }

  /** @param {Branch} branch @param {number} depth @param {true|string} may */
  row(branch, depth, may) {
    const {ctx} = this;
    const {t} = ctx.i18n;
    const here = branch.id === ctx.store.branch;
    const words =
      branch.parent === null
        ? t('stage.branches.first')
        : t('stage.branches.from', {parent: branch.parent, time: ctx.i18n.time(branch.forkTime)});
    const go = () => {
      this.dialog.close();
      if (!here) ctx.actions.run('branch.switch', branch.id);
    };
    const reach = here ? t('stage.branches.here') : t('stage.branches.until', {time: ctx.i18n.time(branch.time)});
    const note = h('small', {}, [reach, branch.private ? ` · ${t('stage.branches.private')}` : '']);
    const inside = [h('b', {}, [String(branch.id)]), h('span', {}, [words]), note];
    const state = {'aria-current': here, 'data-focus': here, 'aria-disabled': !here && may !== true};
    const row = h('li', {}, [button(`button${here ? ' here' : ''}`, go, inside, state)]);
    row.style.setProperty('--depth', String(depth));
    return row;
  }
}
