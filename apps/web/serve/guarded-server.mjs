import { createServer } from "node:http";
import { discardUnreadBody, forbidCaching, refuseInvalidUrl } from "./request-hygiene.mjs";

/**
 * Time limits (in ms) and size limits for requests. They do not apply to responses, so event streams can stay open.
 *
 * @typedef {object} Limits
 * @property {number} headersMs total time to receive a request's headers, however slowly they arrive
 * @property {number} requestMs total time to receive a request, including its body
 * @property {number} idleMs idle time between requests on one connection
 * @property {number} checkMs interval between checks for timed-out requests
 * @property {number} headBytesMax maximum size of a request's headers
 * @property {number} connectionsMax maximum open connections; further ones are refused, not queued
 */

/** @type {Limits} */
export const LIMITS = {
  headersMs: 10_000,
  requestMs: 60_000,
  idleMs: 65_000, // longer than proxies' idle timeouts, so that the proxy closes first
  checkMs: 2_000,
  headBytesMax: 16_384,
  connectionsMax: 5_000,
};

const STOP_GRACE_MS = 2_000; // time for in-flight requests to finish; shorter than the supervisor's stop timeout

/**
 * An HTTP server that slow clients cannot block: a request that is not received in time gets a 408 and is disconnected.
 * `X-Forwarded-*` headers are removed unless trusted proxies are configured.
 *
 * @param {import("node:http").RequestListener} handle
 * @param {{ readonly proxies?: number, readonly limits?: Partial<Limits> }} [options]
 * @returns {import("node:http").Server}
 */
export function createGuardedServer(handle, { proxies = 0, limits = {} } = {}) {
  const all = { ...LIMITS, ...limits };
  const server = createServer(
    {
      headersTimeout: all.headersMs,
      requestTimeout: all.requestMs,
      keepAliveTimeout: all.idleMs,
      connectionsCheckingInterval: all.checkMs,
      maxHeaderSize: all.headBytesMax,
    },
    (request, response) => {
      if (proxies === 0) {
        delete request.headers["x-forwarded-for"]; // Next.js then sets this header from the socket's address
        delete request.headers["x-forwarded-host"];
        delete request.headers["x-forwarded-proto"];
      }
      discardUnreadBody(request, response);
      if (request.url?.startsWith("/api/")) forbidCaching(response);
      if (!refuseInvalidUrl(request, response)) handle(request, response);
    },
  );
  server.maxConnections = all.connectionsMax;
  return server;
}

/**
 * Stop accepting requests, let in-flight ones finish, and close the remaining connections after `graceMs`, because
 * event streams never end by themselves. Resolves once all connections are closed. Idempotent.
 *
 * @param {import("node:http").Server} server
 * @param {number} [graceMs]
 * @returns {Promise<void>}
 */
export async function stopServer(server, graceMs = STOP_GRACE_MS) {
  const closed = new Promise((resolve) => server.close(() => resolve(undefined)));
  server.closeIdleConnections();
  const cut = setTimeout(() => server.closeAllConnections(), graceMs);
  await closed;
  clearTimeout(cut);
}
