import type { ErrorRecord } from "../dead-letters/letter.ts";
import { systemTimers } from "../kernel/clock.ts";
import { requestedDelayOf } from "../kernel/retry-errors.ts";
import { inSpan } from "../kernel/tracing.ts";
import { hasReturned, LookupRefusedError, withBug } from "../planner/errors.ts";
import type { EffectOutcome } from "../planner/work/work.ts";
import type { Found, KeyNote } from "../ports/key-notes.ts";
import type { EffectRecord } from "../ports/records.ts";
import type { CallControl } from "./call-control.ts";
import { callService, errorOf, spanOf } from "./call-service.ts";
import { LookupFailedError, LookupPendingError } from "./errors.ts";
import type { CallRunDependencies } from "./runner-dependencies.ts";
import { whenAvailable } from "./when-available.ts";

/** A lookup to run for a call. */
export interface Question {
  readonly effect: EffectRecord;
  readonly lookup: (call: never) => Promise<unknown>;
  readonly firstSentAtMs: number;
  readonly timeoutMs: number;
}

/** What a lookup has found, and the outcome that this gives the attempt. */
export type Reply =
  | { readonly found: "nothing" }
  | { readonly found: Exclude<Found, "nothing" | "pending">; readonly outcome: EffectOutcome }
  | { readonly found: "pending"; readonly outcome: EffectOutcome; readonly data?: unknown }
  | { readonly found: "failure"; readonly outcome: EffectOutcome; readonly thrown: unknown };

const FINDINGS: readonly unknown[] = ["applied", "refused", "pending", "nothing"] satisfies Found[];

/** Run a lookup, with a timeout of its own. An answer that comes later is dropped. */
export async function askProvider(
  { env, log, timers = systemTimers }: CallRunDependencies,
  { effect, lookup, firstSentAtMs, timeoutMs }: Question,
  control: CallControl,
): Promise<Reply> {
  let found: Found | undefined;
  let data: unknown;
  const code = async (call: never): Promise<unknown> => {
    const answer: Partial<Record<"found" | "result" | "data", unknown>> = Object(
      await lookup(call),
    );
    if (!FINDINGS.includes(answer.found))
      throw new TypeError(`it must return { found } with one of '${FINDINGS.join("', '")}'`);
    found = answer.found as Found;
    data = answer.data;
    if (
      found === "applied" &&
      !("result" in answer) &&
      effect.call.stepIdempotencyKey === undefined
    )
      log.foundNoResult(effect);
    return found === "applied" ? answer.result : undefined;
  };
  const calling = { machines: env.machines, timers, log, firstSentAtMs, code, onLate: () => {} };
  const outcome = await inSpan(
    () => ({ ...spanOf(effect), name: `lookup ${effect.src}` }),
    () => callService(calling, effect, timeoutMs, control.forRequest()),
    errorOf,
  );
  // `found` may have been set after the timeout, or beside a result that is a failure.
  if (!hasReturned(outcome)) {
    const error = errorOf(outcome);
    const retryAfterMs = requestedDelayOf(error, env.clock.now())?.ms;
    const failure = withBug(new LookupFailedError(effect.src, error, retryAfterMs), error);
    return { found: "failure", outcome: { kind: "failed", error: failure }, thrown: error };
  }
  if (found === "applied") return { found, outcome };
  if (found === "refused") return { found, outcome: failed(new LookupRefusedError(effect.src)) };
  return found === "pending"
    ? { found, outcome: failed(new LookupPendingError(effect.src, data)), data }
    : { found: "nothing" };
}

interface ReplyOptions extends Pick<KeyNote, "after"> {
  readonly commandId?: string;
  /** Added to the call's errors. */
  readonly refusal?: ErrorRecord;
  /** If the lookup finds this and the call is not pending, the call is stored as abandoned, so any worker can report it. */
  readonly reportable?: "applied" | "refused" | undefined;
}

/** Add a reply to the history of a call's key. */
export async function recordReply(
  { env, store }: CallRunDependencies,
  { id }: EffectRecord,
  reply: Reply,
  { refusal, reportable, ...fields }: ReplyOptions,
  { signal, reason }: CallControl,
): Promise<void> {
  const { found } = reply;
  const outcome = found === "applied" ? reply.outcome : undefined;
  const result = outcome?.kind === "answered" ? JSON.stringify(outcome.output) : undefined;
  const at = env.clock.now().toISOString();
  const note: KeyNote = { kind: "lookup", found, result, at, ...fields };
  const ending = found !== reportable ? undefined : found === "applied" ? "found" : "refused";
  if (found !== "failure")
    await whenAvailable(signal, () => store.recordLookup(id, found, refusal, note, ending));
  else if (reason === undefined) await whenAvailable(signal, () => store.recordKeyNote(id, note));
}

function failed(error: Error): EffectOutcome {
  return { kind: "failed", error };
}
