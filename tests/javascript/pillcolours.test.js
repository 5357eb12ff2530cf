/** The words on pills have the contrast that WCAG asks of text, in every theme. */

import assert from 'node:assert/strict';
import {readFileSync} from 'node:fs';
import test from 'node:test';

import {pillShapes} from '../../static/js/figure/stage/glyphs.js';

const CSS = readFileSync(new URL('../../static/css/tokens.css', import.meta.url), 'utf8');
const blockOf = selector => CSS.split(`${selector} {`)[1].split('}')[0];
const tokensIn = css => Object.fromEntries([...css.matchAll(/--([\w-]+): (#\w{6}|initial)/g)].map(it => it.slice(1)));

const ROOT = blockOf(':root');
const OF_MESSAGES = Object.keys(tokensIn(ROOT.slice(ROOT.indexOf('--message:'), ROOT.indexOf('--cell-ink'))));
const COLOURS = [...OF_MESSAGES.filter(name => !name.includes('-')), 'client'];
const PILL = {lines: ['x'], w: 40, h: 26, type: 16, l: {ux: 1, uy: 0}};

/** Of the first of its variables that the theme has. */
function rgb(css, tokens) {
  const hex = [...css.matchAll(/--([\w-]+)/g)].map(([, name]) => tokens[name]).find(value => value?.[0] === '#');
  return [1, 3, 5].map(i => parseInt(hex.slice(i, i + 2), 16) / 255);
}

function luminance(colour) {
  const [r, g, b] = colour.map(c => (c <= 0.04045 ? c / 12.92 : ((c + 0.055) / 1.055) ** 2.4));
  return 0.2126 * r + 0.7152 * g + 0.0722 * b;
}

function contrastOf(shapes, tokens) {
  let ground = [0, 0, 0];
  for (const [, {fill, opacity = 1}] of shapes.filter(([tag]) => tag === 'rect'))
    ground = rgb(fill, tokens).map((c, i) => opacity * c + (1 - opacity) * ground[i]);
  const ink = rgb(shapes.find(([tag]) => tag === 'text')[1].fill, tokens);
  const [dark, light] = [ground, ink].map(luminance).sort((a, b) => a - b);
  return (light + 0.05) / (dark + 0.05);
}

for (const theme of ['light', 'dark', 'projector'])
  test(`requests and replies of every colour can be read in the ${theme} theme`, () => {
    const tokens = tokensIn(ROOT + (theme === 'light' ? '' : blockOf(`[data-theme="${theme}"]`)));
    assert.ok(COLOURS.length > 10);
    for (const color of COLOURS)
      for (const reply of [false, true]) {
        const contrast = contrastOf(pillShapes({color, reply}, PILL), tokens);
        assert.ok(contrast >= 4.5, `${color}: ${contrast}`);
      }
  });
