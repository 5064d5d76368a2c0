import { afterEach, describe, expect, it, vi } from "vitest";
import { createMachine } from "xstate";
import type { Client } from "../../../packages/core/src/client/client.ts";
import { createConsoleClient } from "../../../packages/core/src/client/shares-client.ts";
import { defineProject } from "../../../packages/core/src/projects/define-project.ts";
import { fromXState } from "../../../packages/core/src/projects/from-xstate.ts";
import { createMemoryEngine } from "../../../packages/core/src/testing/kit/memory-engine.ts";

const CONSOLE = { url: "http://console.test", token: "t" };
const order = fromXState(
  createMachine({
    id: "order",
    initial: "open",
    states: { open: { on: { "sagascope.cancel": "closed" } }, closed: { type: "final" } },
    output: { isClosed: true },
  }),
);
const openEngine = () => createMemoryEngine(defineProject({ name: "shop", machines: [order] }));

afterEach(() => void vi.unstubAllGlobals());

describe.each<[string, Client | undefined]>([
  ["database", undefined],
  ["HTTP", createConsoleClient(CONSOLE)],
  ["shares", createConsoleClient({ databases: [CONSOLE, CONSOLE] })],
])("the %s client", (_kind, remote) => {
  it.each<[keyof Client, unknown[], string]>([
    [
      "start",
      [{}, { transation: {} }],
      "transation is not an option of start; did you mean 'transaction'?",
    ],
    ["start", [{}, () => {}], "options of start must be an object"],
    ["send", [{ type: "PAY" }, { ID: "e-1" }], "did you mean 'id'?"],
    ["cancel", [{ reasons: "late" }], "did you mean 'reason'?"],
    ["cancel", ["late"], "options of cancel must be an object"],
    ["wake", [{ transaction: {} }], "its options are key"],
    ["result", [{ timeout: 1 }], "did you mean 'timeoutMs'?"],
    ["step", ["charge", { abortSignal: null }], "abortSignal is not an option of step"],
  ])("refuses %s with %j, and requests nothing", async (method, rest, text) => {
    const fetch = vi.fn();
    vi.stubGlobal("fetch", fetch);
    const engine = await openEngine();
    const call = (remote ?? engine.client)[method] as (...args: unknown[]) => Promise<unknown>;
    await expect(call("order", "o-1", ...rest)).rejects.toMatchObject({
      code: "INVALID_CONFIG",
      message: expect.stringContaining(text),
    });
    await engine.runUntilQuiet();
    expect(await engine.client.get("order", "o-1")).toBeUndefined();
    expect(await engine.openLetters()).toEqual([]);
    expect(fetch).not.toHaveBeenCalled();
  });
});

it("result resolves for a machine that handles a cancellation by ending in a final state", async () => {
  const { client } = await openEngine();
  await client.start("order", "o-1");
  await client.cancel("order", "o-1", { reason: "late", id: "c-1", correlationId: "checkout-7" });
  expect(await client.result("order", "o-1")).toEqual({ isClosed: true });
});
