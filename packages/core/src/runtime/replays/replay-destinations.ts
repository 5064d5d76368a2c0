import { envelopeWorkKey } from "../../dead-letters/envelope-work-key.ts";
import { offerToRelay } from "../../dispatcher/relays/relay-runner.ts";
import type { FeedStores } from "../../feeds/feed-stores.ts";
import { createSinkInUse } from "../../feeds/sink-in-use.ts";
import type { Timers } from "../../kernel/clock.ts";
import { unseal } from "../../kernel/seal/seal.ts";
import type { Share } from "../../kernel/share.ts";
import type {
  ReplayDestination,
  ReplayDestinations,
} from "../../operations/letters/replay-destination.ts";
import type { LaneStore } from "../../ports/engine-store.ts";
import type { LetterRecord } from "../../ports/records.ts";
import type { ScheduleStore } from "../../ports/schedule-store.ts";
import { feedSettingsOf } from "../../projects/feed-settings.ts";
import { ANY_TYPE } from "../../projects/names.ts";
import { findIntakeReplay, type IntakeReplayParts } from "./intake-replay.ts";
import { findMissedRunsReplay } from "./missed-runs-replay.ts";
import { findOwnerReplay } from "./owner-replay.ts";

const NOT_KEPT = "the original was not kept, neither sealed nor as an event";

/** The dependencies needed to reach replay destinations. */
export interface ReplayDestinationParts extends IntakeReplayParts {
  readonly lanes: Pick<LaneStore, "findEnvelope" | "findOvertakingTypes">;
  readonly feeds: FeedStores | undefined;
  readonly schedule: Pick<ScheduleStore, "catchUp">;
  readonly timers: Timers;
  readonly isRelayPaused: (name: string) => boolean;
  readonly share?: Share | undefined;
}

/**
 * A project's replay destinations. They use the project's own relay functions and sinks, so a replay runs the
 * production code.
 */
export function createReplayDestinations(parts: ReplayDestinationParts): ReplayDestinations {
  return {
    async find(letter) {
      if (letter.source === "intake") return findIntakeReplay(parts, letter);
      if (letter.reason === "foreign_subject") return findOwner(parts, letter);
      if (letter.reason === "missed_runs")
        return findMissedRunsReplay(parts.project, parts.schedule, letter);
      return letter.source === "relay" ? findRelay(parts, letter) : findFeed(parts, letter);
    },
  };
}

async function findOwner(
  parts: ReplayDestinationParts,
  letter: LetterRecord,
): Promise<ReplayDestination> {
  const { project, share } = parts;
  if (share === undefined) return none("only a worker with a share can forward the event");
  const text = await originalOf(parts, letter);
  return text === undefined ? none(NOT_KEPT) : findOwnerReplay(project, share, letter, text);
}

async function findRelay(
  parts: ReplayDestinationParts,
  letter: LetterRecord,
): Promise<ReplayDestination> {
  const relay = parts.project.relays?.find(({ name }) => name === letter.consumer);
  if (relay === undefined) return none(`relay '${letter.consumer}' is no longer declared`);
  if (parts.isRelayPaused(relay.name))
    return none(`relay '${relay.name}' is paused; resume it first`);
  const text = await originalOf(parts, letter);
  if (text === undefined) return none(NOT_KEPT);
  const { topic = relay.topic, subject } = letter;
  return {
    kind: "found",
    name: `relay '${relay.name}'`,
    overtakenBy: await overtakingTypesOf(parts, letter, relay),
    text,
    async deliver() {
      const outcome = await offerToRelay(relay, { topic, envelope: text, subject, attempts: 0 });
      if (outcome.kind === "failed") throw outcome.error;
    },
  };
}

async function findFeed(
  parts: ReplayDestinationParts,
  letter: LetterRecord,
): Promise<ReplayDestination> {
  const { project, feeds, timers } = parts;
  const index = project.feeds?.findIndex(({ name }) => name === letter.consumer) ?? -1;
  const feed = project.feeds?.[index];
  if (feed === undefined) return none(`feed '${letter.consumer}' is no longer declared`);
  const found = await feeds?.source?.findRecord(feed.topic, {
    id: letter.envelopeId ?? "",
    source: sourceOf(letter),
  });
  if (found === undefined)
    return none("the event, or its position in the topic, is no longer stored");
  if (sourceOf(letter) === undefined && envelopeWorkKey(found.record) !== letter.workKey)
    return none("its source is masked, and another source's event has the same id");
  const { record, shard } = found;
  const { partitions, timeoutMs } = feedSettingsOf(feed, `feeds[${index}]`);
  const place = { feed: feed.name, topic: feed.topic, partition: shard % partitions, partitions };
  const context = { project: project.name, ...place };
  return {
    kind: "found",
    name: `feed '${feed.name}'`,
    overtakenBy: await overtakingTypesOf(parts, letter, feed),
    text: record.envelope,
    async deliver() {
      const sink = createSinkInUse({ sink: feed.sink, context, timeoutMs, timers });
      try {
        await sink.deliver(found.lineage, [record]);
      } finally {
        await sink.close();
      }
    },
  };
}

async function overtakingTypesOf(
  { lanes }: ReplayDestinationParts,
  letter: LetterRecord,
  { types = [ANY_TYPE] }: { readonly types?: readonly string[] },
): Promise<readonly string[]> {
  const later = await lanes.findOvertakingTypes(letter);
  return later.filter((type) => types.includes(type) || types.includes(ANY_TYPE));
}

/**
 * The `source` attribute of a dead letter's envelope. Undefined if it is missing or was masked, as a URL that contains
 * a secret would be.
 */
function sourceOf({ redactedEnvelope, redactedPaths }: LetterRecord): string | undefined {
  if (redactedPaths.includes("/source")) return undefined;
  const { source } = (redactedEnvelope ?? {}) as { readonly source?: unknown };
  return typeof source === "string" ? source : undefined;
}

/** The sealed original, or else the stored event, which is retained while its dead letter is open. */
async function originalOf(
  { lanes, keys }: ReplayDestinationParts,
  letter: LetterRecord,
): Promise<string | undefined> {
  if (letter.sealed !== undefined && keys !== undefined) {
    try {
      return unseal(keys, letter.sealed, letter.id).toString("utf8");
    } catch {
      // Sealed with a key that is no longer available. Fall back to the stored event.
    }
  }
  return letter.envelopeId === undefined
    ? undefined
    : await lanes.findEnvelope(letter.envelopeId, letter);
}

function none(why: string): ReplayDestination {
  return { kind: "none", why };
}
