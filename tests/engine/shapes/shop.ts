// The order of one shape on the in-memory engine, with its providers.

import { createEnvelope } from "../../../packages/core/src/envelope/create-envelope.ts";
import type { Envelope } from "../../../packages/core/src/envelope/envelope.ts";
import { readEnvelope } from "../../../packages/core/src/envelope/read-envelope.ts";
import { NonRetryableError } from "../../../packages/core/src/kernel/retry-errors.ts";
import type { SuggestedRequest } from "../../../packages/core/src/operations/diagnosis/advice.ts";
import type { CommandReport } from "../../../packages/core/src/operations/instances/instance-report.ts";
import { defineProject } from "../../../packages/core/src/projects/define-project.ts";
import { defineSaga } from "../../../packages/core/src/sagas/define-saga.ts";
import { RetryPolicy } from "../../../packages/core/src/sagas/retry-policy.ts";
import { sagaBuilder } from "../../../packages/core/src/sagas/saga-builder.ts";
import { requestCommand } from "../../../packages/core/src/stores/memory/operations/request-command.ts";
import { registerProject } from "../../../packages/core/src/stores/memory/projects/register-project.ts";
import { diagnoseInMemory } from "../../../packages/core/src/testing/fixtures/operations/diagnose-in-memory.ts";
import { createMemoryEngine } from "../../../packages/core/src/testing/kit/memory-engine.ts";
import { simulatedClock } from "../../../packages/core/src/testing/kit/simulated-clock.ts";
import { type Call, callOf, createBank, FIRST_CARD, type Kind, lookupOf } from "./bank.ts";
import {
  hasSecondCard,
  innermostOf,
  machinesOf,
  type Shape,
  VERSIONS,
  type Version,
} from "./shapes.ts";

const MINUTE_MS = 60_000;
const ONCE = new RetryPolicy({ maxAttempts: 1 });
const NEVER_MS = 30 * 24 * 60 * MINUTE_MS;
export const CARD_WAIT_MS = 2 * 24 * 60 * MINUTE_MS;
/** Longer than any other timeout, and than the gap between two lookups. */
const MOVE_MS = 70 * MINUTE_MS;

/** How the order is written, apart from its shape. */
export interface Settings {
  /** A held call responds late, instead of being pending, and there is no lookup. */
  readonly isSlow?: boolean;
  /** An unknown outcome pauses the saga, as it does with `defineSaga`. Otherwise it fails the step of a `sagaBuilder` saga. */
  readonly pauses?: boolean;
  /** The charge's deadline never passes. */
  readonly isPatient?: boolean;
  readonly compensateOnFailure?: boolean;
  /** In some runs a wallet pays, and the card is not charged. */
  readonly hasWallet?: boolean;
  readonly startsOn?: Version;
}

const REPLIES = {
  charge: { applied: "charged", refused: "declined" },
  refund: { applied: "refunded", refused: "notRefunded" },
} as const;

export type Shop = Awaited<ReturnType<typeof openShop>>;

export async function openShop(shape: Shape, settings: Settings) {
  const { isSlow, pauses, isPatient, compensateOnFailure, startsOn = "usual" } = settings;
  const clock = simulatedClock();
  const bank = createBank(compensateOnFailure === true);
  const world = {
    isCardDue: true,
    canShip: true,
    /** Whether the customer answers each request for another card. A pause then passes at once. */
    isCustomerThere: true,
    cardCount: 1,
    /** By key: how many payments were in effect or undecided when it was sent. */
    shipments: new Map<string, number>(),
    /** The payments that an operator has decided to keep. */
    kept: new Set<string>(),
  };
  const waitMs = isPatient ? NEVER_MS : MINUTE_MS;
  const wait = isSlow
    ? (signal: AbortSignal) => clock.sleep(NEVER_MS, signal).catch(() => undefined)
    : undefined;
  const policy = compensateOnFailure ? { compensateOnFailure } : {};
  let wasDue = true;
  const isDue = (): boolean => {
    wasDue = world.isCardDue;
    return wasDue;
  };
  const lookup = lookupOf(bank);
  type Keys = { readonly idempotencyKey: string; readonly stepIdempotencyKey: string };
  const cardOf = ({ round, received }: Call) => (round === 1 ? FIRST_CARD : received?.card);
  const call = {
    ...policy,
    // A history scripts each attempt.
    ...(pauses && { retry: ONCE, compensateRetry: ONCE }),
    invoke: callOf(bank, "charge", wait, cardOf),
    compensate: callOf(bank, "refund", wait),
    ...(isSlow
      ? { timeoutMs: waitMs, compensateTimeoutMs: MINUTE_MS }
      : { lookup, pendingMs: waitMs, compensateLookup: lookup, compensatePendingMs: MINUTE_MS }),
  };
  const pause = { notify: async () => undefined, timeoutMs: CARD_WAIT_MS };
  const { orderOf, children } = machinesOf(
    shape,
    {
      call,
      firstCard: { ...call, invoke: callOf(bank, "charge", wait, () => FIRST_CARD) },
      between: {
        round: { ...pause, event: "NEW_CARD" },
        pause,
        dunning: { ...pause, event: "NEW_CARD", onTimeout: "continue" },
      },
      request: {
        ...policy,
        ...(pauses && { pauseOn: "retryable-error" }),
        ...{ service: "bank", timeoutMs: waitMs },
        ...{ command: "charge", success: "charged", failure: "declined" },
        compensate: {
          command: "refund",
          success: "refunded",
          failure: "notRefunded",
          timeoutMs: MINUTE_MS,
        },
      },
      wallet: {
        invoke: async ({ idempotencyKey }: Keys) => void bank.payments.add(idempotencyKey),
        compensate: async ({ stepIdempotencyKey }: Keys) => bank.refund(stepIdempotencyKey),
      },
      ship: {
        async invoke({ idempotencyKey }: Keys) {
          if (!world.canShip) throw new NonRetryableError("no such address");
          world.shipments.set(
            idempotencyKey,
            bank.payments.size + Number(!!bank.findHeld("charge")),
          );
        },
        compensate: async ({ stepIdempotencyKey }: Keys) =>
          void world.shipments.delete(stepIdempotencyKey),
      },
      isDue: settings.hasWallet ? isDue : undefined,
      wasDue: () => wasDue,
    },
    pauses ? defineSaga : sagaBuilder,
  );

  const replies: Envelope[] = [];
  async function publish({ envelope }: { readonly envelope: string }): Promise<void> {
    const { type, subject, extensions } = readEnvelope(envelope);
    const requestid = String(extensions.requestid);
    const of = extensions.compensates as string | undefined;
    bank.receive(
      { kind: type as Kind, key: requestid, of, subject: String(subject) },
      (decision) => {
        const reply = { type: REPLIES[type as Kind][decision], subject, source: "bank", data: {} };
        replies.push(createEnvelope({ ...reply, extensions: { requestid } }));
      },
    );
    await sendReplies();
  }
  const sendReplies = () => engine.publish("shop.commands", ...replies.splice(0));
  const relays = [{ name: "bank", topic: "events", types: ["charge", "refund"], publish }];
  const versions = VERSIONS.filter((one) =>
    one === "strict" ? shape === "fallback" : one !== "plain" || hasSecondCard(shape),
  );
  const projectOf = (version: Version) => {
    const previous = versions.filter((other) => other !== version).map(orderOf);
    const machines = [{ ...orderOf(version), previous }, ...children];
    return defineProject({ name: "shop", machines, relays });
  };
  const engine = createMemoryEngine(projectOf(startsOn), { clock });
  const { database } = engine;

  const shop = {
    ...{ shape, settings, bank, world, engine },
    /** Store a version's chart, so that the order can migrate to it. */
    register(version: Version): void {
      registerProject(database, projectOf(version));
      registerProject(database, engine.project);
    },
    async pass(): Promise<void> {
      await sendReplies();
      await engine.advance(MOVE_MS);
      if (!world.isCustomerThere || !(await shop.awaitsCard())) return;
      if (innermostOf(shape) === "pause") return void (await engine.advance(CARD_WAIT_MS));
      const { machineId, subject } = shop.owner();
      await engine.client.send(machineId, subject, {
        type: "NEW_CARD",
        card: `card ${++world.cardCount}`,
      });
      await engine.advance(MOVE_MS);
    },
    async awaitsCard(): Promise<boolean> {
      const { machineId, subject } = shop.owner();
      const owner = await engine.findInstance(machineId, subject);
      return owner?.status === "active" && owner.states.includes("steps.charge_wait");
    },
    /** The latest saga that has the innermost charge. */
    owner() {
      const machineId = children.length > 0 ? "payment1" : "order";
      const rows = database.instances.rows().filter((row) => row.machineId === machineId);
      return { machineId, subject: rows.at(-1)?.subject ?? "none" };
    },
    diagnose: () => diagnoseInMemory(database, "o-1").diagnosis,
    async command(request: SuggestedRequest, dryRun: boolean): Promise<CommandReport> {
      const by = { project: "shop", actor: "operator", reason: "checked", dryRun };
      const id = requestCommand(database, { ...request, ...by });
      await (dryRun ? engine.runOnce() : shop.pass());
      return Object((await engine.inspect.findCommand(id))?.result);
    },
  };
  await engine.client.start("order", "o-1", {});
  await shop.pass();
  return shop;
}
