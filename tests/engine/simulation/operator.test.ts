import { describe, expect, it } from "vitest";
import type { Envelope } from "../../../packages/core/src/envelope/envelope.ts";
import { openMemoryBackend } from "./memory-backend.ts";
import { findViolations } from "./oracle.ts";
import { buildOrder, createDice, type Order, type Saga, type Step, TICK_MS } from "./scenario.ts";
import { type Run, simulate } from "./simulate.ts";
import type { Backend } from "./worker.ts";

const DEPOSIT: Step = {
  name: "deposit",
  provider: "bank",
  timeoutMs: 1.5 * TICK_MS,
  attempts: 1,
  keyPerAttempt: false,
  compensation: "alsoOnFailure",
  compensationAttempts: 1,
  isRequest: true,
};
const SAGA: Saga = {
  name: "booking",
  stages: [{ kind: "request", name: "deposit", steps: [DEPOSIT] }],
};
const ORDER: Order = {
  ...buildOrder(createDice(1), "o-1", SAGA),
  startTick: 0,
  messages: [],
  faultRate: 0,
  isSlow: false,
  isWatched: false,
  operator: "repairs",
};
/** By then, the deposit and its refund have both timed out. */
const REPLY_TICK = 6;

/** Run the order while the bank's replies are held back, as in an outage of their intake. */
async function runWithLateReplies(change: (backend: Backend) => Partial<Backend>): Promise<Run> {
  const backend = await openMemoryBackend();
  const held: [topic: string, envelopes: readonly Envelope[]][] = [];
  let tick = 0;
  return simulate(
    { seed: 1, sagas: [SAGA], orders: [ORDER], outages: [], lastTick: REPLY_TICK },
    {
      ...backend,
      publish: async (...replies) => held.push(replies),
      async advance(ms) {
        await backend.advance(ms);
        tick += 1;
        if (tick >= REPLY_TICK)
          for (const replies of held.splice(0)) await backend.publish(...replies);
      },
      ...change(backend),
    },
  );
}

describe("a request and its compensation that are both confirmed after their timeouts", () => {
  it("are settled once the operator has replayed, and has resolved the report of a second refund", async () => {
    const run = await runWithLateReplies(() => ({}));
    const [report] = run.afterOperator;
    expect(findViolations(run)).toEqual([]);
    expect(report?.requests.map(({ key }) => key.split(":")[3])).toEqual([
      undefined,
      "undo",
      "undo-late",
    ]);
    expect(report?.state?.ledger).toMatchObject([{ step: "deposit", state: "undone" }]);
  });

  it("fail the oracle if the second refund is reported falsely, with the warning that was overridden", async () => {
    const run = await runWithLateReplies(({ openLetters, request }) => ({
      openLetters: async () =>
        (await openLetters()).map((letter) => ({
          ...letter,
          errors: letter.errors.map((error) => ({ ...error, name: "LateCompensation" })),
        })),
      // No second refund reaches the bank.
      request: (command) =>
        request({ ...command, dryRun: command.kind === "replay" || command.dryRun }),
    }));
    expect(findViolations(run).join("\n")).toMatch(
      /is open: LateCompensation: .* last command is 'requested'; .*'deposit' has been compensated once/,
    );
  });

  it("fail the oracle if the operator's command is refused, with the refusal", async () => {
    const run = await runWithLateReplies(({ request }) => ({
      request: (command) =>
        request(command.kind === "replay" ? { ...command, kind: "put-back" } : command),
    }));
    expect(findViolations(run).join("\n")).toMatch(
      /is open: UnknownOutcome: .* unknown order; the operator's last command is 'refused'; only an imported dead letter/,
    );
  });
});
