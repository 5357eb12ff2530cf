/** Goes to another page, and resolves once this one is left. A button that waits for that takes no second press meanwhile,
 * and is ready again if the browser's Back restores the page as it was. @param {string} url */
export function leaveFor(url) {
  location.href = url;
  return new Promise(resolve => addEventListener('pagehide', resolve, {once: true}));
}
