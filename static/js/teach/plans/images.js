/** The images of slides: scaled down in the browser, stored with the plan, and packed into the plan's file. */

import {answered} from '../../core/api.js';
import {BASE} from '../../core/base.js';
import {orElse} from '../../core/keeping.js';
import {Unreadable} from '../../core/unreadable.js';
import {isCutOff} from './cut-off.js';
import {addImage, change, checkSyntax, forget, storePlan} from './storage.js';

/** As in app/teach/classes/images.py. */
const MAX_IMAGE_BYTES = 500_000;
/** The longer side in pixels and the quality, until the image is small enough. */
const ATTEMPTS = [
  [1920, 0.85],
  [1600, 0.75],
  [1280, 0.65],
  [960, 0.5],
];
/** The beginning of a long text in JSON that is base64, perhaps with escapes. */
const BASE64 = /"[\w+/=\\]{1000}[\w+/=\\]*[\w+/=]/g;
const RASTER = /^image\/(png|jpeg|webp|gif|avif|bmp)$/;

/** @param {string} id */
const imageAddress = id => `${BASE}/api/images/${id}`;

/** @param {Blob} blob @returns {Promise<string>} */
const base64Of = blob =>
  new Promise((resolve, reject) => {
    const reader = new FileReader();
    reader.onload = () => resolve(String(reader.result).split(',')[1]);
    reader.onerror = reject;
    reader.readAsDataURL(blob);
  });

/** As WebP, or as JPEG in a browser that cannot write that. @param {ImageBitmap} bitmap @param {number} side
 * @param {number} quality @returns {Promise<Blob|null>} */
async function encode(bitmap, side, quality) {
  const scale = Math.min(1, side / Math.max(bitmap.width, bitmap.height));
  const [width, height] = [bitmap.width, bitmap.height].map(length => Math.max(1, Math.round(length * scale)));
  const canvas = Object.assign(document.createElement('canvas'), {width, height});
  const context = /** @type {CanvasRenderingContext2D} */ (canvas.getContext('2d'));
  Object.assign(context, {fillStyle: '#fff', imageSmoothingQuality: 'high'});
  context.fillRect(0, 0, width, height); // dark lines on nothing would vanish in the dark theme
  context.drawImage(bitmap, 0, 0, width, height);
  /** @param {string} type @returns {Promise<Blob|null>} */
  const as = type => new Promise(done => canvas.toBlob(done, type, quality));
  const webp = await as('image/webp');
  return webp?.type === 'image/webp' ? webp : as('image/jpeg');
}

/** @param {File} file @returns {Promise<Blob>} or throws Unreadable */
async function scaleDown(file) {
  checkImageFiles([file]);
  const bitmap = isCutOff(await file.arrayBuffer()) ? null : await createImageBitmap(file).catch(() => null);
  if (!bitmap) throw new Unreadable('image-file-damaged', {path: file.name});
  try {
    for (const [side, quality] of ATTEMPTS) {
      const blob = await encode(bitmap, side, quality);
      if (blob && blob.size <= MAX_IMAGE_BYTES) return blob;
    }
  } finally {
    bitmap.close();
  }
  throw new Unreadable('image-large', {limit: MAX_IMAGE_BYTES / 1000});
}

/** Throws Unreadable for the first file that is no raster image. @param {File[]} files */
export function checkImageFiles(files) {
  const other = files.find(file => !RASTER.test(file.type));
  if (other) throw new Unreadable('image-file', {path: other.name});
}

/** Slide2 comes before Slide10. @param {File[]} files */
export const inDeckOrder = files => [...files].sort((a, b) => a.name.localeCompare(b.name, 'en', {numeric: true}));

/** @param {string} key of the plan @param {File} file @returns {Promise<string>} the image's id */
export async function uploadImage(key, file) {
  return addImage(key, await base64Of(await scaleDown(file)));
}

/** @param {any} plan @returns {Set<string>} the ids of its slides' images */
const imagesOf = ({parts}) => new Set(parts.flatMap((/** @type {any} */ it) => it.image || []));

/** @param {string} id @returns {Promise<Blob|null>} null if the server has no such image */
async function download(id) {
  const response = await fetch(imageAddress(id));
  if (response.status === 404) return null;
  return response.ok ? response.blob() : answered(response);
}

/** The server deletes an image with its last slide. The editor keeps a copy, and uploads it when *Undo* brings it back. */
export class RemovedImages {
  /** By id. @type {Map<string, Blob|null>} */ copies = new Map();

  /** @param {string} key of the plan */
  constructor(key) {
    this.key = key;
  }

  /** @param {any} stored the plan as the server has it @param {any} plan which is about to replace that */
  async prepareSave(stored, plan) {
    const [before, after] = [imagesOf(stored), imagesOf(plan)];
    for (const id of before) if (!after.has(id) && !this.copies.get(id)) this.copies.set(id, await download(id));
    for (const [id, copy] of this.copies)
      if (copy && after.has(id) && !before.has(id)) await addImage(this.key, await base64Of(copy));
  }
}

/** The plan as its file has it: `images` holds each image in base64. @param {any} plan */
export async function withImages(plan) {
  /** @type {Record<string, string>} */ const images = {};
  for (const id of imagesOf(plan)) {
    const blob = await download(id);
    if (!blob) throw new Unreadable('unknown-image', {});
    images[id] = await base64Of(blob);
  }
  return Object.keys(images).length ? {...plan, images} : plan;
}

/** Stores the plan of a file with its images, or nothing of it. @param {string} text @returns {Promise<string>} its key */
export async function storePlanFile(text) {
  // Browsers do not all say where a mistake is, and none reports a key that is given twice. The images would not fit a request,
  // so only a damaged one is sent.
  await checkSyntax(text.replace(BASE64, it => orElse(() => JSON.parse(`${it}"`) && '"', it)));
  const {images, ...plan} = JSON.parse(text.trim()); // of byte order marks, too
  const key = await storePlan(plan);
  try {
    for (const [name, data] of Object.entries(images ?? {})) await addImageOfFile(key, plan.parts, name, data);
    if (images) await change(key, plan);
  } catch (error) {
    await forget(key);
    throw error;
  }
  return key;
}

/** Uploads an image if a slide shows it. A refusal names that slide.
 * @param {string} key @param {any[]} parts @param {string} name @param {string} data in base64 */
async function addImageOfFile(key, parts, name, data) {
  const slides = parts.filter(part => part.image === name);
  if (!slides.length) return;
  const image = await addImage(key, data).catch(error => {
    throw error.code ? new Unreadable('plan-part', {number: parts.indexOf(slides[0]) + 1, what: error.message}) : error;
  });
  for (const slide of slides) slide.image = image;
}
