/**
 * Where the application is that this page talks to: a server, or, on a site of static files, a worker of the page
 * itself; on the workbench, a frame. Every socket and every question goes through here.
 */

import {BASE, PROGRAM} from './base.js';

const isBench = globalThis.document?.body?.classList.contains('workbench');
const bench = isBench ? await import('./program/framed.js') : null;
/** A page for rooms on the visitor's own device: a site's are all so, and a server's one where it has no place. */
const isOwn = Boolean(PROGRAM || globalThis.document?.body?.matches('[data-program][data-room=""]'));
const site = isOwn && !isBench ? await import('./program/static.js') : null;
const here = bench ?? site;

/** An object in the page that answers the requests for some rooms in place of the server. It is either
 * core/program/device.js or the recording of a *Show me…* demonstration (room/claims/recorded.js).
 * @typedef {{has: (url: string) => boolean, ask: (url: string, init?: RequestInit) => Promise<Response>, connect: (url: string) => any}} Device */
/** @type {Device|null} */ let device = null;

/** From now on that is asked for the rooms that it has. @param {Device} lent */
export const lend = lent => {
  device = lent;
};

/** @param {string} url */
const serverFor = url => (device?.has(url) ? device : here);

/** Whether the network lies between the page and what answers there. @param {string} url */
export const isFar = url => !serverFor(url);

/** What `fetch` does. @param {string} url @param {RequestInit} [init] @returns {Promise<Response>} */
export const ask = (url, init) => serverFor(url)?.ask(url, init) ?? fetch(url, init);

/** What `new WebSocket` does. @param {string} url @returns {WebSocket} */
export const connect = url => serverFor(url)?.connect(url) ?? new WebSocket(url);

/** On the workbench, the address that has the code, too. @type {(() => Promise<string>)|undefined} */
export const addressWithCode = bench?.addressWithCode;

/** On a site, starts the program ahead of the first press. */
export const expectAction = () => site?.expectAction();

/** The room that the page shows. A site has one page for all those that are made in it. */
export const roomShown = () =>
  document.body.dataset.room || new URLSearchParams(location.hash.slice(1)).get('room') || '';

/** On a site, the address of the page that makes such a room. @param {string|Record<string, any>} what
 * @param {string} [asked] where it is posted @returns {Promise<string>|null} */
export const placeFor = (what, asked) =>
  site && PROGRAM ? site.place(typeof what === 'string' ? JSON.parse(what) : what, asked) : null;

/** What a server answers that has no place for another room. */
const FULL = new Set(['too-many-rooms', 'too-many-new-rooms', 'address-share']);

/** Whether this device can do what the server has refused. @param {any} refused */
export const mayBeHere = refused => Boolean(FULL.has(refused.code) && globalThis.WebAssembly);

/** Then the page for rooms on this device, if it can run them. @param {any} refused
 * @param {{begin: string}|{make: string}} what an address of the server's that says how the room begins, or what makes it
 * @param {string} [query] @returns {string} */
export function onThisDevice(refused, what, query = '') {
  if (!mayBeHere(refused)) throw refused;
  return `${BASE}/rooms/${query}#${new URLSearchParams(what)}`;
}

/** Whether the room runs on this device though the page is a server's. @param {string} room */
export const isHere = room => Boolean((site && !PROGRAM) || device?.has(`/rooms/${room}`));
