import { rawMessageOf } from "../../brokers/read-arrival.ts";
import type { LetterCapture } from "../../dead-letters/capture.ts";
import { unreadableLetter, withSealedMessage } from "../../dead-letters/unreadable-letter.ts";
import type { Envelope } from "../../envelope/envelope.ts";
import type { Clock } from "../../kernel/clock.ts";
import { StoreUnavailableError } from "../../kernel/errors.ts";
import { isInfrastructureError } from "../../kernel/infrastructure-error.ts";
import { decodeForPlan } from "../../planner/work/delivery-work.ts";
import type { EngineStores } from "../../ports/engine-stores.ts";
import type { ReceivedCounts } from "../../ports/intake-store.ts";
import { settleOnly } from "../../ports/step-commit.ts";
import type { Project } from "../../projects/define-project.ts";
import { type HandleOutcome, type RunResult, worstOutcome } from "./run-result.ts";

export interface HandleParts {
  readonly project: Project;
  readonly stores: Pick<EngineStores, "intake" | "lanes">;
  readonly capture: LetterCapture;
  readonly clock: Clock;
  /** Runs one round. Nothing else may run between storing the envelope and this round. */
  readonly round: () => Promise<RunResult>;
}

/**
 * Store one envelope as received, and run the due work. The envelope is queued in its lane like any other, so it never
 * overtakes earlier events or bypasses a worker that holds the lane.
 */
export async function handleEnvelope(
  parts: HandleParts,
  input: Envelope | string,
  topic?: string,
): Promise<HandleOutcome> {
  const decoded = typeof input === "string" ? decodeForPlan(input) : undefined;
  if (decoded?.kind === "corrupt") return deadLetterUnreadable(parts, input, topic, decoded.error);
  const envelope = decoded?.envelope ?? (input as Envelope);
  const event = { topic: topic ?? topicFor(parts.project, envelope.type), envelope };
  const text = typeof input === "string" ? { text: input } : {};
  let recorded: ReceivedCounts;
  try {
    recorded = await parts.stores.intake.receive([{ ...event, ...text }]);
  } catch (error) {
    if (isInfrastructureError(error)) throw error;
    return deadLetterUnreadable(parts, input, event.topic, error);
  }
  const result = await runAfterRecording(parts);
  if (recorded.deliveries === 0) return "ignored";
  return (result && worstOutcome(result, envelope.id)) ?? "waiting";
}

/** The topic of the first route for this type, or else the project's first topic. */
export function topicFor({ routes, topics }: Project, type: string): string {
  return routes.find((route) => route.type === type)?.topic ?? topics[0]?.name ?? "";
}

/**
 * Run one round after the envelope was stored.
 *
 * @returns undefined if the stores became unavailable. The stored envelope is handled once they recover.
 */
async function runAfterRecording({ round }: HandleParts): Promise<RunResult | undefined> {
  try {
    return await round();
  } catch (error) {
    if (error instanceof StoreUnavailableError) return undefined;
    throw error;
  }
}

async function deadLetterUnreadable(
  { project, stores, capture, clock }: HandleParts,
  input: Envelope | string,
  topic: string | undefined,
  error: unknown,
): Promise<HandleOutcome> {
  const bare = unreadableLetter(
    {
      project: project.name,
      source: "handle",
      at: clock.now(),
      error,
      topic: topic ?? topicFor(project, ""),
      bytes: typeof input === "string" ? Buffer.byteLength(input) : 0,
    },
    capture,
  );
  const origin = { broker: "handle", from: bare.topic ?? "" };
  const sealed =
    typeof input === "string"
      ? withSealedMessage(
          bare,
          origin,
          rawMessageOf({ body: Buffer.from(input), headers: {} }),
          capture,
        )
      : undefined;
  const letter = sealed ?? bare;
  const lane = { machineId: letter.consumer, subject: letter.subject };
  await stores.lanes.commit([settleOnly(lane, [], { deadLetters: [letter] })]);
  return "dead_lettered:corrupt";
}
