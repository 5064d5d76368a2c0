import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { startFailureOf } from "./errors.ts";
import { progressResponse } from "./event-stream.ts";
import { createHttpClient } from "./http-client.ts";
import { stoppable } from "./watching.ts";

const ACTIVE = { status: "active" } as const;
const DONE = { status: "done" } as const;

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

/** A watch that yields one value, and then waits until it is stopped. */
function idleWatch(onStop: () => void = () => {}) {
  return stoppable(async function* (signal) {
    yield ACTIVE;
    await new Promise((resolve) => signal.addEventListener("abort", resolve));
    onStop();
  });
}

async function* failing(error: Error) {
  yield ACTIVE;
  throw error;
}

it("progressResponse keeps an idle stream open, and stops its watch when the browser leaves", async () => {
  const onStop = vi.fn();
  const body = progressResponse(idleWatch(onStop)).body as ReadableStream;
  const reader = body.getReader();
  const read = async () => new TextDecoder().decode((await reader.read()).value);
  expect([await read(), await read()]).toEqual([":\n\n", 'data: {"status":"active"}\n\n']);
  await vi.advanceTimersByTimeAsync(30_000);
  expect([await read(), await read()]).toEqual([":\n\n", ":\n\n"]);
  await reader.cancel();
  expect([onStop.mock.calls.length, vi.getTimerCount()]).toEqual([1, 0]);
});

it("progressResponse tells the browser only the code of a failure, and nothing of other errors", async () => {
  const failure = startFailureOf({ machineId: "order" }, "letter-1");
  expect(await progressResponse(failing(failure)).text()).toMatch(
    /\n\nevent: failure\ndata: {"code":"NO_RESULT"}\n\n$/,
  );
  const other = new Error("cannot reach db.internal");
  await expect(progressResponse(failing(other)).text()).rejects.toBe(other);
});

it("a watch over HTTP reconnects if its stream falls silent, and not while comments arrive", async () => {
  let isSilent = false;
  const fetch = vi.fn(async (_url: string, { signal }: { signal: AbortSignal }) => {
    const { body, headers } = progressResponse(
      isSilent
        ? (async function* () {
            yield DONE;
          })()
        : idleWatch(),
    );
    const isLosing = !isSilent;
    const network = new TransformStream({
      transform: (chunk, stream) => (isLosing && isSilent ? undefined : stream.enqueue(chunk)),
    });
    return new Response(body?.pipeThrough(network, { signal }), { headers });
  });
  vi.stubGlobal("fetch", fetch);
  const watch = createHttpClient({ url: "http://console.test", token: "t" }).watch("order", "o-1");
  expect((await watch.next()).value).toEqual(ACTIVE);
  const next = watch.next();
  await vi.advanceTimersByTimeAsync(600_000);
  expect(fetch).toHaveBeenCalledTimes(1);
  isSilent = true;
  await vi.advanceTimersByTimeAsync(40_000);
  expect((await next).value).toEqual(DONE);
});

it("a watch over HTTP returns to long streams if a silence was not a proxy's", async () => {
  const queries: string[] = [];
  vi.stubGlobal("fetch", (url: string, { signal }: { signal: AbortSignal }) => {
    const count = queries.push(new URL(url).search);
    if (count === 1) return new Promise((_, reject) => signal.addEventListener("abort", reject));
    const data = JSON.stringify(count === 2 ? ACTIVE : DONE);
    return new Response(`data: ${data}\n\n`, { headers: { "content-type": "text/event-stream" } });
  });
  const watch = createHttpClient({ url: "http://console.test", token: "t" }).watch("order", "o-1");
  const values = Promise.all([watch.next(), watch.next()]);
  await vi.advanceTimersByTimeAsync(10_000);
  expect((await values).map(({ value }) => value)).toEqual([ACTIVE, DONE]);
  expect(queries).toEqual(["", "?timeoutMs=1000", ""]);
});

it("a watch over HTTP refuses a response that is no event stream, such as a proxy's sign-in page", async () => {
  vi.stubGlobal("fetch", async () => new Response("<h1>Sign in</h1>"));
  const watch = createHttpClient({ url: "http://console.test", token: "t" }).watch("order", "o-1");
  await expect(watch.next()).rejects.toMatchObject({ code: "CLIENT_REQUEST_FAILED", status: 200 });
});
