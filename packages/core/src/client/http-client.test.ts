import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { createHttpClient } from "./http-client.ts";

const fetched = vi.fn<(url: string) => Promise<Response>>();
const refused = new TypeError("fetch failed", { cause: new Error("connect ECONNREFUSED") });
const connect = () => createHttpClient({ url: "http://console.test", token: "t" });

beforeEach(() => {
  vi.useFakeTimers();
  vi.stubGlobal("fetch", fetched.mockReset());
});
afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

it("the HTTP client retries a result request through an outage, each time with the remaining timeout", async () => {
  fetched.mockRejectedValueOnce(refused);
  for (const status of [502, 503, 504])
    fetched.mockResolvedValueOnce(new Response("<html>", { status }));
  fetched.mockResolvedValueOnce(Response.json({ outcome: "done", output: 7 }));
  const result = connect().result("order", "o-1", { timeoutMs: 5_000 });
  await vi.runAllTimersAsync();
  expect(await result).toBe(7);
  expect(fetched.mock.calls.map(([url]) => Number(url.split("=")[1]))).toEqual([
    5_000, 4_500, 4_000, 3_500, 3_000,
  ]);
});

it("the HTTP client reports the cause of an outage that outlasts the result timeout", async () => {
  fetched.mockRejectedValue(refused);
  const result = connect()
    .result("order", "o-1", { timeoutMs: 1_000 })
    .catch((error: unknown) => error);
  await vi.runAllTimersAsync();
  expect(await result).toMatchObject({
    code: "CLIENT_REQUEST_FAILED",
    message: "no response from the console at http://console.test: connect ECONNREFUSED",
  });
  expect(fetched).toHaveBeenCalledTimes(3);
});

it.each([{}, { shownStatus: "paused", step: "charge" }])(
  "the HTTP client's get has the optional fields only if the console sends them: %j",
  async (optional) => {
    const state = { status: "active", value: "a", context: {}, ...optional };
    fetched.mockResolvedValue(Response.json(state));
    expect(await connect().get("order", "o-1")).toStrictEqual({ ...state, output: undefined });
  },
);

it.each([401, 500])(
  "the HTTP client does not retry a result request after status %i",
  async (status) => {
    fetched.mockResolvedValue(new Response("", { status }));
    await expect(connect().result("order", "o-1")).rejects.toMatchObject({ status });
  },
);

it("the HTTP client stops retrying immediately when aborted or closed", async () => {
  fetched.mockRejectedValue(refused);
  const client = connect();
  const controller = new AbortController();
  const aborted = client.result("order", "o-1", { signal: controller.signal });
  const closed = client.result("order", "o-2");
  await vi.advanceTimersByTimeAsync(1);
  controller.abort("enough");
  await expect(aborted).rejects.toBe("enough");
  await client.close();
  await expect(closed).rejects.toThrow("the client was closed");
});
