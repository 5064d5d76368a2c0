import type { Message } from "../../envelope/messages/message.ts";
import type { Timers } from "../../kernel/clock.ts";
import { isDestinationOutage, watchDestination } from "../../kernel/destination-outage.ts";
import type { Logger } from "../../kernel/logger.ts";
import { withSignal } from "../../kernel/with-signal.ts";
import { withinTime } from "../../kernel/within-time.ts";
import type { DecodeBody } from "../message-body.ts";
import type { ClaimedRow, OutboxStorage } from "../outbox-storage.ts";
import { inParallel } from "../work/in-parallel.ts";
import { createLeaseWatch } from "../work/lease-watch.ts";
import { failureFields, type Outcome } from "../work/outcome.ts";
import { createSettler } from "../work/settle-outcomes.ts";
import { type ClaimPlan, planClaim } from "../work/suspects.ts";
import { type MessageRunContext, toRuns, type Verdict, workRun } from "../work/work-run.ts";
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
}

/** Runs a relay's rounds, one at a time. A round processes one batch of messages. */
export interface RelayRounds {
  /**
   * Claim a batch, publish it and settle it.
   *
   * @param signal - on abort, in-flight publishes are abandoned, accepted messages are settled and the rest are
   *   released
   * @throws the store's error from the claim; with `onFailure: "stop"` also the destination's error
   */
  run(signal: AbortSignal): Promise<RelayRound>;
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

  const destination = watchDestination(logger, "a relay's destination", { owner });
  const isOutage = (error: unknown) => isDestinationOutage(error, settings);

  const claim = async (limit: number): Promise<readonly ClaimedRow[]> => {
    const { visibilityDelayMs, reclaimsOwn } = settings;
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

  const work = async (
    rows: readonly ClaimedRow[],
    roundOutcomes: RoundOutcomes,
    crew: MessageRunContext<Body>,
  ): Promise<ClaimPlan> => {
    const plan = planClaim(toRuns(rows));
    try {
      plan.back.forEach(roundOutcomes.note);
      await roundOutcomes.flush();
      watch.remove(plan.back.map(({ row }) => row));
      await inParallel(plan.together, concurrency, (run) => workRun(run, crew));
      if (plan.alone !== undefined) await workRun([plan.alone], crew);
    } finally {
      await roundOutcomes.flush();
      watch.remove(rows);
    }
    return plan;
  };

  return {
    async run(signal) {
      const startedAtMs = nowMs();
      const rows = await claim(batchSize);
      if (rows.length === 0) return EMPTY_ROUND;
      const roundOutcomes = createRoundOutcomes(options, settle);
      const crew: MessageRunContext<Body> = {
        policy: { ...policyOf(settings), isOutage },
        decode: options.decode,
        nowMs,
        isHeld: watch.isHeld,
        isStopping: () => signal.aborted || roundOutcomes.stoppedBy() !== undefined,
        offer: (message, body) => {
          teller.call("onOffered", message);
          return offer(options, { ...message, body }, signal, roundOutcomes.fail);
        },
        onOutcome: (outcome) => {
          if (outcome.kind === "delivered") destination.worked();
          else if (outcome.kind === "retry" && isOutage(outcome.error))
            destination.failed(outcome.error);
          roundOutcomes.note(outcome);
        },
      };
      const { back, reclaimCount } = await work(rows, roundOutcomes, crew);
      let claimed = rows.length - back.length;
      for (let left = reclaimCount; left > 0 && !crew.isStopping(); left -= 1) {
        const one = await claim(1);
        if (one.length === 0) break;
        await work(one, roundOutcomes, crew);
        claimed += 1;
      }
      const round = roundOutcomes.round(claimed);
      report(round, nowMs() - startedAtMs, options);
      const stopped = roundOutcomes.stoppedBy();
      if (stopped !== undefined) throw stopped.error;
      return round;
    },
  };
}

type RoundOutcomes = ReturnType<typeof createRoundOutcomes>;

/** Collects and settles the outcomes of a round. */
function createRoundOutcomes<Body>(
  { teller, logger }: RelayRoundOptions<Body>,
  settle: (outcomes: readonly Outcome[]) => Promise<void>,
) {
  const all: Outcome[] = [];
  let settled = 0;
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
    async flush(): Promise<void> {
      const due = all.slice(settled);
      settled = all.length;
      await settle(due);
    },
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
  const facts = { id: row.id, topic: row.topic, key: row.key };
  if (outcome.kind === "retry") {
    const line = row.attempts === 0 && outcome.counts ? logger.info : logger.debug;
    line("a message failed", { ...facts, attempts: row.attempts + 1, error: outcome.error });
  }
  if (outcome.kind === "dead" || outcome.kind === "dropped") {
    const fate = outcome.kind === "dead" ? "dead-lettered" : "dropped";
    logger.error(`a message was ${fate}`, { ...facts, ...failureFields(outcome) });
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
