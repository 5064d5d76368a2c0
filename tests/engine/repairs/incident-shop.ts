import { createEnvelope } from "../../../packages/core/src/envelope/create-envelope.ts";
import type { Envelope } from "../../../packages/core/src/envelope/envelope.ts";
import { readEnvelope } from "../../../packages/core/src/envelope/read-envelope.ts";
import { dispositionOf } from "../../../packages/core/src/ledger/ledger-standing.ts";
import {
  type SuggestedAction,
  withAnswer,
} from "../../../packages/core/src/operations/diagnosis/advice.ts";
import type { Diagnosis } from "../../../packages/core/src/operations/diagnosis/diagnosis.ts";
import type { CommandReport } from "../../../packages/core/src/operations/instances/instance-report.ts";
import type { Answer, LedgerEntry } from "../../../packages/core/src/ports/ledger-entry.ts";
import { defineProject } from "../../../packages/core/src/projects/define-project.ts";
import type { MachineDefinition } from "../../../packages/core/src/projects/project.ts";
import { requestCommand } from "../../../packages/core/src/stores/memory/operations/request-command.ts";
import { diagnoseInMemory } from "../../../packages/core/src/testing/fixtures/operations/diagnose-in-memory.ts";
import { createMemoryEngine } from "../../../packages/core/src/testing/kit/memory-engine.ts";
import { simulatedClock } from "../../../packages/core/src/testing/kit/simulated-clock.ts";
import type { createBank } from "../children/family-shop.ts";
import { HOUR_MS } from "../sagas/forward-shop.ts";

/** The options of a `request` step that the queue of {@link startIncident} serves. */
export const CHARGE = {
  service: "payments",
  command: "charge",
  success: "charged",
  failure: "declined",
  timeoutMs: 60_000,
  compensate: { command: "refund", success: "refunded", failure: "notRefunded", timeoutMs: 60_000 },
} as const;

/** How an operator runs a piece of advice. */
interface Run {
  readonly answer?: Answer;
  readonly dryRun?: boolean;
  readonly actor?: string;
}

/**
 * Start `order/o-1`, and act on it as its diagnosis advises. The payment service performs the commands in its `queue` only
 * when the test says so, or at once if their type is in `prompt`.
 */
export async function startIncident(
  bank: ReturnType<typeof createBank>,
  machines: readonly MachineDefinition[],
  prompt = new Set<string>(),
  clock = simulatedClock(),
) {
  const queue: Envelope[] = [];
  const publish = async ({ envelope }: { readonly envelope: string }): Promise<void> => {
    const command = readEnvelope(envelope);
    if (prompt.has(command.type)) await serve(command);
    else queue.push(command);
  };
  const relays = [{ name: "payments", topic: "events", types: ["charge", "refund"], publish }];
  const engine = createMemoryEngine(defineProject({ name: "shop", machines, relays }), { clock });
  const reply = ({ subject, extensions: { requestid } }: Envelope, type: string) =>
    engine.publish(
      "shop.commands",
      createEnvelope({
        type,
        subject,
        source: "payments",
        data: {},
        extensions: { requestid: String(requestid) },
      }),
    );
  const serve = async (command: Envelope): Promise<unknown> => {
    const { requestid, compensates } = command.extensions;
    const { invoke, compensate } = bank.step("charge");
    const call = { idempotencyKey: String(requestid), stepIdempotencyKey: String(compensates) };
    const isCharge = command.type === "charge";
    return (isCharge ? invoke(call) : compensate(call)).then(
      () => reply(command, isCharge ? "charged" : "refunded"),
      () => reply(command, isCharge ? "declined" : "notRefunded"),
    );
  };
  const diagnose = (): Diagnosis => diagnoseInMemory(engine.database, "o-1").diagnosis as Diagnosis;
  const advice = (kind: SuggestedAction["kind"]): SuggestedAction => {
    const found = diagnose()
      .causes.flatMap(({ actions }) => actions)
      .find((one) => one.kind === kind);
    if (found === undefined) throw new Error(`no '${kind}' is advised: ${diagnose().summary}`);
    return found;
  };
  const run = async (
    action: SuggestedAction | SuggestedAction["kind"],
    { answer, dryRun = false, actor = "ada" }: Run = {},
  ): Promise<CommandReport> => {
    const advised = typeof action === "string" ? advice(action) : action;
    const request = answer ? withAnswer(advised, answer) : advised.request;
    const common = { project: "shop", reason: "checked", dryRun, actor };
    const id = requestCommand(engine.database, { ...request, ...common });
    await engine.advance(HOUR_MS);
    return Object((await engine.inspect.findCommand(id))?.result);
  };
  const ledger = async (): Promise<readonly LedgerEntry[]> =>
    (await engine.client.get("order", "o-1"))?.ledger ?? [];
  await engine.client.start("order", "o-1", {});
  await engine.advance(HOUR_MS);
  return {
    ...{ engine, queue, prompt, diagnose, advice, run, ledger },
    /** Perform and answer these commands; by default, all that are queued. */
    async work(commands: readonly Envelope[] = queue.splice(0)): Promise<void> {
      for (const command of commands) await serve(command);
      await engine.advance(HOUR_MS);
    },
    /** The kinds of the first cause's actions, best first. */
    kinds: (): readonly string[] => diagnose().causes[0]?.actions.map(({ kind }) => kind) ?? [],
    /** The order's state, each entry as `step: disposition`, and the number of open dead letters. */
    async summary() {
      return {
        state: (await engine.client.get("order", "o-1"))?.value,
        entries: (await ledger()).map((entry) => `${entry.step}: ${dispositionOf(entry)}`),
        letters: (await engine.openLetters()).length,
      };
    },
  };
}
