import type { Message } from "../../envelope/messages/message.ts";
import type { Timers } from "../../kernel/clock.ts";
import type { Logger } from "../../kernel/logger.ts";
import { withSignal } from "../../kernel/with-signal.ts";
import { withinTime } from "../../kernel/within-time.ts";
import type { DecodeBody } from "../message-body.ts";
import type { ClaimedRow, OutboxStorage } from "../outbox-storage.ts";
import { createLeaseWatch } from "../work/lease-watch.ts";
import { failureFields, type Outcome } from "../work/outcome.ts";
import { createRunSerially } from "../work/run-serially.ts";
import { createSettler } from "../work/settle-outcomes.ts";
import { type ClaimPlan, planClaim, withoutAlone } from "../work/suspects.ts";
import { type MessageRunContext, toRuns, type Verdict, workRun } from "../work/work-run.ts";
import { createGatedOffer } from "./gated-offer.ts";
import { createPublishSlots } from "./publish-slots.ts";
import type { createHookCaller, RelayRound } from "./relay-hooks.ts";
import type { RelaySettings } from "./relay-settings.ts";

/** The context of one `publish` call. */
export interface RelayCall {
  /** Aborted when the publish times out or the relay is forced to stop. */
  readonly signal: AbortSignal;
}

/** Send one message to the destination; throw to have it retried. */
export type PublishMessage<Body> = (
  message: Message & { readonly body: Body },
  call: RelayCall,
) => Promise<unknown> | unknown;

export interface RelayRoundOptions<Body> {
  readonly owner: string;
  readonly storage: OutboxStorage;
  readonly settings: RelaySettings;
  readonly publish: PublishMessage<Body>;
  readonly decode: DecodeBody<Body>;
  readonly teller: ReturnType<typeof createHookCaller>;
  readonly timers: Timers;
  readonly nowMs: () => number;
  readonly logger: Logger;
  /** Called when `hasIdleSlots` changes. */
  readonly onSlotsChanged: () => void;
  /** Called when the claim of `run` returned less than a batch. */
  readonly onCaughtUp: () => void;
}

/** Runs a relay's rounds, which share its concurrency. A round processes one batch of messages. */
export interface RelayRounds {
  /**
   * Claim a batch, publish it and settle it.
   *
   * @param signal - on abort, in-flight publishes are abandoned, accepted messages are settled and the rest are
   *   released
   * @throws the store's error from the claim; with `onFailure: "stop"` also the destination's error
   */
  run(signal: AbortSignal): Promise<RelayRound>;
  /**
   * Claim a batch while other rounds are in flight, and start to publish it. Suspected poison messages are left to `run`.
   *
   * @throws the store's error from the claim
   */
  startExtra(
    signal: AbortSignal,
  ): Promise<{ readonly claimed: number; readonly finished: Promise<void> }>;
  /** Whether the rounds in flight use less than the relay's concurrency. */
  hasIdleSlots(): boolean;
}

const EMPTY_ROUND: RelayRound = {
  claimed: 0,
  published: 0,
  retried: 0,
  deadLettered: 0,
  blocked: 0,
  failed: 0,
};

export function createRelayRounds<Body>(options: RelayRoundOptions<Body>): RelayRounds {
  const { owner, storage, settings, teller, timers, nowMs, logger } = options;
  const { batchSize, concurrency, leaseMs, order, topics } = settings;
  const settle = createSettler(storage, logger, teller.leaseLost);
  const watch = createLeaseWatch({
    storage,
    leaseMs,
    timers,
    nowMs,
    logger,
    onLost: teller.leaseLost,
  });

  const offerThroughGate = createGatedOffer(options);

  const claim = async (limit: number): Promise<readonly ClaimedRow[]> => {
    const { visibilityDelayMs, reclaimsOwn } = settings;
    if (unsettled.length > 0) await flush(); // releases the keys that rounds in flight have finished
    const askedAtMs = nowMs();
    const rows = await storage.claim({
      owner,
      limit,
      leaseMs,
      order,
      visibilityDelayMs,
      reclaimsOwn,
      ...(topics === undefined ? {} : { topics }),
    });
    watch.add(rows, askedAtMs);
    if (rows.length > 0) teller.call("onClaimed", rows);
    return rows;
  };

  const slots = createPublishSlots(concurrency, options.onSlotsChanged);
  const inTurn = createRunSerially();
  /** Outcomes to write at the next flush, of any round. */
  const unsettled: Outcome[] = [];
  const flush = (): Promise<void> =>
    inTurn(async () => {
      const due = unsettled.splice(0);
      await settle(due);
      watch.remove(due.map(({ row }) => row));
    });

  const work = async (rows: readonly ClaimedRow[], plan: ClaimPlan, round: Round<Body>) => {
    const { back, together, alone } = plan;
    const { crew } = round;
    try {
      back.forEach(crew.onOutcome);
      if (back.length > 0) await flush();
      await Promise.all(together.map((run) => slots.run(() => workRun(run, crew))));
      if (alone !== undefined)
        await slots.runAlone(() => flush().then(() => workRun([alone], crew)));
    } finally {
      await flush();
      watch.remove(rows);
    }
  };

  const beginRound = (signal: AbortSignal, startedAtMs: number): Round<Body> => {
    const outcomes = createRoundOutcomes(options);
    return {
      crew: {
        policy: policyOf(settings),
        decode: options.decode,
        nowMs,
        isHeld: watch.isHeld,
        isStopping: () => signal.aborted || outcomes.stoppedBy() !== undefined,
        offer: (message, body, row) =>
          offerThroughGate(row, () => {
            teller.call("onOffered", message);
            return offer(options, { ...message, body }, signal, outcomes.fail);
          }),
        onOutcome: (outcome) => {
          unsettled.push(outcome);
          outcomes.note(outcome);
        },
      },
      end(claimed) {
        const counts = outcomes.round(claimed);
        report(counts, nowMs() - startedAtMs, options);
        const stopped = outcomes.stoppedBy();
        if (stopped !== undefined) throw stopped.error;
        return counts;
      },
    };
  };

  return {
    async run(signal) {
      const startedAtMs = nowMs();
      const rows = await claim(batchSize);
      if (rows.length < batchSize) options.onCaughtUp();
      if (rows.length === 0) return EMPTY_ROUND;
      const round = beginRound(signal, startedAtMs);
      const plan = planClaim(toRuns(rows), settings);
      await work(rows, plan, round);
      let claimed = rows.length - plan.back.length;
      for (let left = plan.reclaimCount; left > 0 && !round.crew.isStopping(); left -= 1) {
        const one = await claim(1);
        if (one.length === 0) break;
        await work(one, planClaim([one], settings), round);
        claimed += 1;
      }
      return round.end(claimed);
    },
    async startExtra(signal) {
      const startedAtMs = nowMs();
      const rows = await claim(batchSize);
      if (rows.length === 0) return { claimed: 0, finished: Promise.resolve() };
      const round = beginRound(signal, startedAtMs);
      const plan = withoutAlone(planClaim(toRuns(rows), settings));
      const claimed = rows.length - plan.back.length;
      const finished = work(rows, plan, round);
      if (claimed > 0) return { claimed, finished: finished.then(() => void round.end(claimed)) };
      await finished;
      return { claimed, finished };
    },
    hasIdleSlots: slots.isPartlyIdle,
  };
}

/** A round in progress. */
interface Round<Body> {
  readonly crew: MessageRunContext<Body>;
  /** Report the round. @throws the destination's error, with `onFailure: "stop"` */
  end(claimed: number): RelayRound;
}

/** Collects and reports the outcomes of a round. */
function createRoundOutcomes<Body>({ teller, logger }: RelayRoundOptions<Body>) {
  const all: Outcome[] = [];
  let stopped: { readonly error: unknown } | undefined;
  const count = (kind: Outcome["kind"]) => all.filter((outcome) => outcome.kind === kind).length;
  return {
    note(outcome: Outcome): void {
      all.push(outcome);
      logFailure(outcome, logger);
      teller.outcome(outcome);
    },
    fail(error: unknown): void {
      stopped ??= { error };
    },
    stoppedBy: () => stopped,
    round(claimed: number): RelayRound {
      const [retried, deadLettered] = [count("retry"), count("dead") + count("dropped")];
      return {
        claimed,
        published: count("delivered"),
        retried,
        deadLettered,
        blocked: count("blocked"),
        failed: retried + deadLettered,
      };
    },
  };
}

async function offer<Body>(
  { publish, settings, timers }: RelayRoundOptions<Body>,
  message: Message & { readonly body: Body },
  signal: AbortSignal,
  fail: (error: unknown) => void,
): Promise<Verdict> {
  const { publishTimeoutMs: timeoutMs, onFailure } = settings;
  try {
    await withinTime({ timeoutMs, timers, signal }, (call) =>
      publish(message, withSignal(call, {})),
    );
    return { kind: "delivered" };
  } catch (error) {
    if (signal.aborted && error === signal.reason) return { kind: "abandoned" };
    if (onFailure === "retry") return { kind: "failed", error };
    fail(error);
    return { kind: "abandoned" };
  }
}

/** Only a message's first failure is logged at info level; repeats are logged at debug. */
function logFailure(outcome: Outcome, logger: Logger): void {
  const { row } = outcome;
  if (outcome.kind === "retry") {
    const line = row.attempts === 0 && outcome.counts ? logger.info : logger.debug;
    line("a message failed", { ...failureFields(outcome), key: row.key });
  }
  if (outcome.kind === "dead" || outcome.kind === "dropped") {
    const fate = outcome.kind === "dead" ? "dead-lettered" : "dropped";
    logger.error(`a message was ${fate}`, { ...failureFields(outcome), key: row.key });
  }
}

function report<Body>(
  round: RelayRound,
  durationMs: number,
  { teller, logger, settings, owner }: RelayRoundOptions<Body>,
): void {
  const { leaseMs } = settings;
  if (round.failed > 0) logger.warn("a round had failures", { owner, ...round });
  if (durationMs > leaseMs)
    logger.warn("a round outlived its lease", { owner, durationMs, leaseMs });
  teller.call("onRound", round, durationMs);
}

function policyOf({ retry, attemptsMax, deliveriesMax, onPoison, leaseMs }: RelaySettings) {
  return { retry, attemptsMax, deliveriesMax, onPoison, longestWaitMs: Math.max(leaseMs, 60_000) };
}
