import { afterEach, describe, expect, it, vi } from "vitest";
import { createMachine, fromCallback } from "xstate";
import { z } from "zod";
import { deploy, started } from "../testing/fixtures/sagas/deploy-machine.ts";
import { fromXState, type XStateOptions } from "./from-xstate.ts";

class Quote {
  cents = 5;
}

/** One worker stores an event with a `Quote`. The guard that passes it to a helper function runs on the next. */
async function decideAfterRestart(helper: (value: object) => boolean, options?: XStateOptions) {
  let isRestarted = false;
  const decide = (value: object) => {
    if (!isRestarted) throw new Error("the first worker fails");
    return helper(value);
  };
  const machine = createMachine({
    id: "m",
    initial: "quoting",
    states: {
      quoting: {
        invoke: {
          src: fromCallback(({ sendBack }) => {
            if (!isRestarted) sendBack({ type: "QUOTED", quote: new Quote() });
          }),
        },
        on: { QUOTED: [{ guard: ({ event }) => decide(event.quote), target: "yes" }, "no"] },
      },
      yes: {},
      no: {},
    },
  });
  const first = await started(fromXState(machine, options));
  await first.advance(60_000);
  const engine = deploy(fromXState(machine, options), first);
  isRestarted = true;
  const [failed] = await engine.openLetters();
  engine.request({ kind: "replay", letterId: failed?.id ?? "", dryRun: false, reason: "test" });
  await engine.advance(60_000);
  const errors = (await engine.openLetters()).map((letter) => letter.errors.at(-1)?.message);
  return [(await engine.client.get("m", "s"))?.value, ...errors];
}

afterEach(() => void vi.restoreAllMocks());

describe("a stored value whose class the worker has not seen", () => {
  const isQuote = (value: object) => value instanceof Quote;

  it("takes no wrong branch if a helper function tests its class", async () => {
    expect(await decideAfterRestart(isQuote)).toEqual([
      "quoting",
      expect.stringContaining("fromXState(machine, { classes: [Quote] })"),
    ]);
  });

  it("passes that test if its class is listed", async () => {
    expect(await decideAfterRestart(isQuote, { classes: [Quote] })).toEqual(["yes"]);
  });

  it.each<[string, (value: object) => boolean]>([
    [
      "for…in",
      (value) => {
        const keys = [];
        for (const key in value) keys.push(key);
        return keys.join() === "cents";
      },
    ],
    ["a test for errors", (value) => !(value instanceof Error)],
    ["a test for plain objects", (value) => !!Object.getPrototypeOf(Object.getPrototypeOf(value))],
    ["a library", (value) => !z.date().safeParse(value).success],
  ])("does not stop a machine that uses %s", async (_use, helper) => {
    vi.spyOn(console, "warn").mockImplementation(() => {});
    expect(await decideAfterRestart(helper)).toEqual(["yes"]);
  });
});
