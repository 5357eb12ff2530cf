/** What `Response.json` does from Safari 17 on. @param {unknown} body @param {number} [status] */
export const jsonResponse = (body, status = 200) =>
  new Response(JSON.stringify(body), {status, headers: {'Content-Type': 'application/json'}});
