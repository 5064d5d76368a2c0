import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { expect, it } from "vitest";
import { isOutcomeUnknown } from "./unknown-outcome.ts";

it("isOutcomeUnknown distinguishes a request that fetch could not send from a request whose response was lost", async () => {
  const aborted = new AbortController();
  const server = createServer((request) => {
    if (request.url === "/reset") request.socket.destroy();
    else aborted.abort();
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  const isUnknown = (path: string, signal?: AbortSignal) =>
    fetch(url + path, { method: "POST", signal }).catch(isOutcomeUnknown);

  const lost = [await isUnknown("/reset"), await isUnknown("/hang", aborted.signal)];
  server.closeAllConnections();
  await once(server.close(), "close");

  expect([...lost, await isUnknown("/refused")]).toEqual([true, true, false]);
});

class ProviderConnectionError extends Error {}

it.each([
  [new ProviderConnectionError(), true],
  [{ response: { status: 504 } }, true],
  [{ response: { statusCode: 502 } }, true],
  [{ $metadata: { httpStatusCode: 500 } }, true],
  [{ code: "ERR_BODY_PARSE_FAILURE", response: { statusCode: 200 } }, true],
  [{ code: "ERR_BAD_RESPONSE" }, true],
  [{ code: "ERR_BAD_RESPONSE", response: { status: 503 } }, false],
  [{ name: "ProviderAPIError" }, true],
  [{ name: "ProviderAPIError", statusCode: 402 }, false],
  [new Error("card declined"), false],
  [{ name: "ConnectTimeoutError", code: "UND_ERR_CONNECT_TIMEOUT" }, false],
  [{ outcomeUnknown: true }, true],
  [{ outcomeUnknown: false, cause: { code: "ECONNRESET" } }, false],
  [new TypeError("x is undefined"), true],
  [null, false],
])("isOutcomeUnknown(%o) is %s", (error, isUnknown) => {
  expect(isOutcomeUnknown(error)).toBe(isUnknown);
});
