import type { Message } from "../../envelope/messages/message.ts";
import { groupBy } from "../../kernel/group-by.ts";
import { DeliveriesSpentError } from "../errors.ts";
import type { DecodeBody } from "../message-body.ts";
import type { ClaimedRow } from "../outbox-storage.ts";
import { readClaimed } from "../read-claimed.ts";
import { decideFailure, type Failure, type FailurePolicy } from "./decide-failure.ts";
import type { Outcome } from "./outcome.ts";
import { deliveriesLeft } from "./suspects.ts";

/** A handler's result. */
export type Verdict =
  | { readonly kind: "delivered" }
  | ({ readonly kind: "failed" } & Pick<Failure, "error" | "outage">)
  /** The message was not sent, because the gate of its destination is closed. */
  | { readonly kind: "held"; readonly delayMs: number }
  /** The message failed and must not be retried. */
  | { readonly kind: "rejected"; readonly error: unknown }
  /** The call was aborted, and its result is unknown. */
  | { readonly kind: "abandoned" };

/** The dependencies for processing a run: a sequence of messages that must stay in order. */
export interface MessageRunContext<Body> {
  readonly policy: FailurePolicy;
  readonly decode: DecodeBody<Body>;
  /** Pass a message to the handler or destination. Never throws. */
  offer(message: Message, body: Body, row: ClaimedRow): Promise<Verdict>;
  isHeld(row: ClaimedRow): boolean;
  /** Whether the consumer is stopping, in which case no further message is started. */
  isStopping(): boolean;
  onOutcome(outcome: Outcome): void;
  readonly nowMs: () => number;
}

/**
 * Process an ordered sequence of messages serially. If a message is to be retried, the messages after it wait with it.
 */
export async function workRun<Body>(
  rows: readonly ClaimedRow[],
  crew: MessageRunContext<Body>,
): Promise<void> {
  for (const [at, row] of rows.entries()) {
    const outcome = await workOne(row, crew);
    crew.onOutcome(outcome);
    const follow = followerOf(outcome);
    if (follow === undefined) continue;
    for (const follower of rows.slice(at + 1)) crew.onOutcome(follow(follower));
    return;
  }
}

/**
 * Group messages by key into ordered sequences (runs), keeping the claim order. A message without a key forms its own
 * run.
 */
export function toRuns(rows: readonly ClaimedRow[]): readonly (readonly ClaimedRow[])[] {
  return [...groupBy(rows, (row) => row.key ?? row).values()];
}

/** The outcome for a message's successors; undefined if they may proceed. */
function followerOf(outcome: Outcome): ((row: ClaimedRow) => Outcome) | undefined {
  switch (outcome.kind) {
    case "retry":
      return (row) => ({ kind: "blocked", row, head: outcome.row, delayMs: outcome.delayMs });
    case "untried":
      return (row) => ({ ...outcome, row });
    case "lost":
      return (row) => ({ kind: "lost", row });
    default:
      return undefined;
  }
}

async function workOne<Body>(row: ClaimedRow, crew: MessageRunContext<Body>): Promise<Outcome> {
  const { policy, decode } = crew;
  if (!crew.isHeld(row)) return { kind: "lost", row };
  if (crew.isStopping()) return { kind: "untried", row };
  const { deliveriesMax } = policy;
  const { failingForMs } = row;
  if (deliveriesLeft(row, policy) < 0) {
    const error = new DeliveriesSpentError(row.deliveries, deliveriesMax);
    return decideFailure(row, { error, permanentReason: "max_deliveries", failingForMs }, policy);
  }
  const read = tryRead(row, decode);
  if ("error" in read) {
    const { error } = read;
    return decideFailure(row, { error, permanentReason: "corrupt", failingForMs }, policy);
  }
  const startedAtMs = crew.nowMs();
  const verdict = await crew.offer(read.message, read.body, row);
  const spentMs = row.attempts === 0 ? 0 : crew.nowMs() - startedAtMs;
  return outcomeOf(
    verdict,
    { row, message: read.message, failingForMs: failingForMs + spentMs },
    policy,
  );
}

function outcomeOf(
  verdict: Verdict,
  done: { readonly row: ClaimedRow; readonly message: Message; readonly failingForMs: number },
  policy: FailurePolicy,
): Outcome {
  const { row, message, failingForMs } = done;
  switch (verdict.kind) {
    case "delivered":
      return { kind: "delivered", row, message };
    case "abandoned":
      return { kind: "untried", row };
    case "held":
      return { kind: "untried", row, delayMs: verdict.delayMs };
    case "rejected": {
      const { error } = verdict;
      return decideFailure(row, { error, permanentReason: "rejected", failingForMs }, policy);
    }
    case "failed":
      return decideFailure(row, { ...verdict, failingForMs }, policy);
  }
}

/** Decodes one row, so that a corrupt one becomes a dead letter without affecting the others. */
function tryRead<Body>(
  row: ClaimedRow,
  decode: DecodeBody<Body>,
): { readonly message: Message; readonly body: Body } | { readonly error: unknown } {
  try {
    const message = readClaimed(row);
    return { message, body: decode(message) };
  } catch (error) {
    return { error };
  }
}
