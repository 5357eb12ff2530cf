/** Plans on the server, each under a key that only its link has; this browser remembers those that it has opened. */

import {BASE} from '../../core/base.js';
import {keepForGood} from '../../core/lasting.js';
import {fetchJson, postJson} from '../../core/api.js';
import {inBrowser} from '../../core/keeping.js';

const MINE = 'quorumscope.plans';
const MOST = 50;

/** `copies` names the ready plan whose place it takes in this browser.
 * @typedef {{key: string, title: Record<string, string>, copies?: string}} Known */
/** Why no class can follow a plan yet, and in which part. If it has changes from elsewhere, also the stored `plan`, and the index
 * that each of its parts had in the request. @typedef {{lacks: string, part: number, plan?: any, origins?: (number|null)[]}} Changed */

/** @returns {Known[]} the one opened last first */
export function knownPlans() {
  const known = inBrowser.readJson(MINE);
  return Array.isArray(known) ? known.filter(it => typeof it?.key === 'string' && it.title instanceof Object) : [];
}

/** Such a key opens its plan only together with the teacher's private link, which lists the plan. @param {string} key */
export const needsTeacher = key => key.startsWith('~');

/** The plans that this browser has opened, that still exist, and that the teacher's private link does not list.
 * @returns {Promise<Known[]>} */
export async function loadLoosePlans() {
  const keys = knownPlans().map(({key}) => key);
  return keys.length ? postJson('/api/teacher/loose-plans', {keys}) : [];
}

/** @param {string} key @param {Record<string, string>|null} title none: it is forgotten */
export function remember(key, title, copies = knownPlans().find(it => it.key === key)?.copies) {
  if (needsTeacher(key)) return;
  const others = knownPlans().filter(it => it.key !== key);
  const isKept = inBrowser.write(MINE, (title ? [{key, title, copies}, ...others] : others).slice(0, MOST));
  if (isKept && title) keepForGood();
}

/** @param {string} key */
const bearer = key => ({Authorization: `Bearer ${key}`});

/** @param {string} key */
export const addressOf = key => `${BASE}/plan#${key}`;

export const emptyPlan = () => ({version: 1, title: {en: 'My class', zh: '我的课'}, parts: []});

/** Under a new link. @param {any} plan @returns {Promise<string>} its key */
export const storePlan = async plan => (await postJson('/api/plans', {plan})).key;

/** Rejected with the line and the cause if the text is no JSON object. @param {string} text of a plan's file */
export const checkSyntax = text =>
  fetchJson('/api/plans/syntax', {method: 'POST', body: text}, {'Content-Type': 'text/plain'});

/** @param {string} key */
export const load = key => fetchJson('/api/plan', {}, bearer(key));

/** @param {string} key @param {any} plan @param {any} [base] what it was made from: changes from elsewhere since then are kept
 * @param {'mine'|'theirs'} [prefer] who wins a conflict @returns {Promise<Changed>} */
export const change = (key, plan, base, prefer) => postJson('/api/plan', {plan, base, prefer}, bearer(key));

/** @param {string} key */
export const forget = key => fetchJson('/api/plan', {method: 'DELETE'}, bearer(key));

/** @param {string} key @param {string} data in base64 @returns {Promise<string>} the image's id */
export const addImage = async (key, data) => (await postJson('/api/plan/images', {data}, bearer(key))).id;

/** The classes that this browser has led from that plan. @param {string} key @returns {Promise<any[]>} */
export const loadClasses = key => fetchJson('/api/classes', {}, bearer(key));

/** Opens a class that follows the plan, and goes there to lead it. @param {any} plan @param {string} [key] where it is stored */
export async function openClassWithPlan(plan, key = '') {
  if (performance.now() < openingUntil) return;
  openingUntil = performance.now() + DOUBLE_CLICK_MS;
  const {url, token} = await postJson('/api/classes', {plan, plan_key: key});
  location.href = `${url}/lead#lead=${encodeURIComponent(token)}`;
}

/** Presses within this time open one class. */
const DOUBLE_CLICK_MS = 2000;
let openingUntil = 0;
