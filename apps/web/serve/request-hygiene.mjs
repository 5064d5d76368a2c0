/** @typedef {import("node:http").IncomingMessage} Request */
/** @typedef {import("node:http").ServerResponse} Response */

/**
 * Answer 400 if the URL has a NUL, which PostgreSQL text cannot hold, or if its path cannot be decoded.
 *
 * @param {Request} request
 * @param {Response} response
 * @returns {boolean} whether the request was refused
 */
export function refuseInvalidUrl({ url = "" }, response) {
  const message = problemOf(url);
  if (message === undefined) return false;
  const isApi = url.startsWith("/api/");
  response.writeHead(400, {
    "content-type": isApi ? "application/json" : "text/plain; charset=utf-8",
    "x-content-type-options": "nosniff",
  });
  // The body suits both error formats: the client API uses `code` and `message`, and the other endpoints use `error`.
  const body = { code: "INVALID_REQUEST", message, error: message };
  response.end(isApi ? JSON.stringify(body) : `Bad request: ${message}\n`);
  return true;
}

/** @param {string} url */
function problemOf(url) {
  if (!url.includes("%")) return undefined;
  if (url.includes("%00")) return "the URL must not contain the NUL character (%00)";
  try {
    decodeURIComponent(url.split("?", 1)[0] ?? "");
    return undefined;
  } catch {
    return "the path is not valid percent-encoded UTF-8";
  }
}

/**
 * Add `no-store` to whatever `Cache-Control` the handler sets. Setting it beforehand would make Next.js drop the handler's own
 * directives, and event streams need their `no-transform`.
 *
 * @param {Response} response
 */
export function forbidCaching(response) {
  const writeHead = response.writeHead;
  response.writeHead = (...args) => {
    const own = String(response.getHeader("cache-control") ?? "");
    if (!own.includes("no-store"))
      response.setHeader("cache-control", own === "" ? "no-store" : `no-store, ${own}`);
    return writeHead.apply(response, args);
  };
}

/**
 * Once the response is sent, discard what remains of the request's body. Node.js does so only if the handler read none of it;
 * otherwise it stops reading the socket, and the next request on the connection is never answered. Closing the connection instead
 * could reset it before the sender has read the response. The server's request timeout bounds the discarding.
 *
 * @param {Request} request
 * @param {Response} response
 */
export function discardUnreadBody(request, response) {
  const { socket } = request; // saved, because a cancelled request loses its socket
  response.once("finish", () => {
    if (request.complete) return;
    if (response.statusCode === 408) return socket.destroySoon();
    const push = request.push.bind(request);
    request.push = (chunk) => chunk !== null || push(null);
    socket.resume();
  });
}
