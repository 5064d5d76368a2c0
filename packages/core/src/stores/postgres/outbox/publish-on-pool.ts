import { StoreUnavailableError } from "../../../kernel/errors.ts";
import { gather } from "../../../kernel/gather.ts";
import { groupCalls, upToWeight } from "../../../kernel/group-calls.ts";
import type { InstanceKey } from "../../../ports/engine-store.ts";
import { setSchemaVariableSql } from "../connections/stated-schema.ts";
import { overRows } from "../over-rows.ts";
import type { PoolNotifier } from "../pool-notifier.ts";
import { schemaParameterOf } from "../sql.ts";
import { CHANGE_CHANNEL, FEED_CHANNEL, WORK_CHANNEL } from "../workers/channels.ts";
import { receivedEventsNotification } from "./conversation-notification.ts";
import type { Direction } from "./direction.ts";
import { arrivalOf, EVENT_COLUMNS, type OutgoingEvent, storingEvents } from "./event-rows.ts";
import { type Publication, type Published, publishAndWake } from "./publish-and-wake.ts";
import { type StartVerdict, verdictsOnPool } from "./start-verdict.ts";

/**
 * Returns the projects and feed topics for the caller to notify, and the number of deliveries per topic and type. One
 * event of each is counted, because an envelope's consumers depend only on its topic and type.
 */
const report = (schemaAt: number): string => `, consumers AS (
    SELECT e.topic, e.type, (SELECT count(*) FROM waiting w WHERE w.event_seq = e.seq) AS n
    FROM (SELECT topic, type, min(seq) AS seq FROM arrived GROUP BY topic, type) e
  )
  SELECT (SELECT json_agg(t) FROM consumers t) AS consumers,
         (SELECT array_agg(DISTINCT project) FROM waiting) AS projects,
         (SELECT array_agg(topic) FROM fed) AS topics, ${setSchemaVariableSql(schemaAt)} AS schema`;
const publish = storingEvents("publish events", report(13));
/** `start_number` is a start's position in $15 and $16, from 1. It is null for other events. */
const publishStarts = overRows(
  "publish events",
  { ...EVENT_COLUMNS, start_number: "int" },
  (rows) => `
  WITH decided (verdicts) AS MATERIALIZED (${verdictsOnPool("$15::text[]", "$16::text[]")}),
  ${arrivalOf(`${rows} a WHERE a.start_number IS NULL OR a.start_number = ANY ((SELECT array_positions(verdicts, 'new') FROM decided)::int[])`)}
  ${report(14)}, (SELECT verdicts FROM decided) AS verdicts, (SELECT array_agg(id) FROM arrived) AS stored`,
);

interface GroupRow {
  readonly consumers: readonly {
    readonly topic: string;
    readonly type: string;
    readonly n: number;
  }[];
  readonly projects: readonly string[] | null;
  readonly topics: readonly string[] | null;
  readonly verdicts?: readonly StartVerdict[];
  /** The ids of the stored events. A trigger skips the repeat of an erased start. */
  readonly stored?: readonly string[] | null;
}

/** Maximum number of envelopes from concurrent publishers in one transaction. */
const GROUP_ENVELOPES_MAX = 256;
/** Maximum number of shared publish transactions in flight. */
const GROUPS_MAX = 4;

type Publisher = (publication: Publication) => Promise<Published>;

const publishersOf = new WeakMap<PoolNotifier, Partial<Record<Direction | "retries", Publisher>>>();

/** Publish on a pool, batched with concurrent calls; see `publishEvents`. */
export function publishOnPool(
  notifier: PoolNotifier,
  publication: Publication,
): Promise<Published> {
  const ofPool = publishersOf.get(notifier) ?? {};
  publishersOf.set(notifier, ofPool);
  // Starts that wait for a lock share one connection, so that they neither slow down other batches nor exhaust the pool.
  const queue = publication.start?.isRetry ? "retries" : publication.direction;
  ofPool[queue] ??= groupCalls({
    run: (group) => publishGroup(notifier, group),
    choose: upToWeight(({ events }) => events.length, GROUP_ENVELOPES_MAX),
    groupsMax: queue === "retries" ? 1 : GROUPS_MAX,
    isShared: (error) => error instanceof StoreUnavailableError,
  });
  return ofPool[queue](publication);
}

/**
 * Publish a group of concurrent calls. Under light load the statement itself notifies listeners on commit, which saves
 * them a round trip of latency.
 */
async function publishGroup(
  notifier: PoolNotifier,
  group: readonly Publication[],
): Promise<readonly Published[]> {
  const [first] = group;
  if (first === undefined) return [];
  const alone = group.length === 1 ? notifier.ifQuiet(() => publishAndWake(first)) : undefined;
  return alone === undefined ? publishAndNotify(notifier, first, group) : [await alone];
}

/** The path for heavy load: listeners are notified after the commit, with one notification for many transactions. */
async function publishAndNotify(
  { notify }: PoolNotifier,
  { sql, direction }: Publication,
  group: readonly Publication[],
): Promise<readonly Published[]> {
  const { keys, numbers } = numberStarts(group);
  const schema = schemaParameterOf(sql);
  const { operation, text, values } =
    keys.length === 0
      ? publish(
          gather(group, ({ rows }) => rows),
          schema,
        )
      : publishStarts(
          group.flatMap(({ rows }, at) => rows.map((row) => [...row, numbers[at] ?? null])),
          schema,
          keys.map(({ machineId }) => machineId),
          keys.map(({ subject }) => subject),
        );
  const [published] = await sql.query<GroupRow>(operation, text, values);
  for (const project of published?.projects ?? []) notify(WORK_CHANNEL, project);
  for (const topic of published?.topics ?? []) notify(FEED_CHANNEL, topic);
  const notification = receivedEventsNotification(
    gather(group, ({ events }) => events),
    direction,
  );
  if (notification !== null) notify(CHANGE_CHANNEL, notification);
  return resultsOf(
    group,
    published?.consumers ?? [],
    numbers.map((number) =>
      number === null ? undefined : (published?.verdicts?.[number - 1] ?? "undecided"),
    ),
    new Set(published?.stored),
  );
}

/**
 * The subjects of a group's starts, and each publication's `start_number`. A subject's second start gets 0, which leaves it
 * undecided, because the statement does not see the first.
 */
function numberStarts(group: readonly Publication[]): {
  readonly keys: readonly InstanceKey[];
  readonly numbers: readonly (number | null)[];
} {
  const keys = new Map<string, InstanceKey>();
  const numbers = group.map(({ start }) => {
    if (start === undefined) return null;
    const name = `${start.machineId}/${start.subject}`;
    return keys.has(name) ? 0 : keys.set(name, start).size;
  });
  return { keys: [...keys.values()], numbers };
}

function resultsOf(
  group: readonly Publication[],
  consumers: GroupRow["consumers"],
  verdicts: readonly Published["verdict"][],
  stored: ReadonlySet<string>,
): readonly Published[] {
  const nameOf = (topic: string, type: string) => `${topic}\0${type}`;
  const byName = new Map(consumers.map(({ topic, type, n }) => [nameOf(topic, type), n]));
  const countConsumers = ({ topic, envelope }: OutgoingEvent) =>
    byName.get(nameOf(topic, envelope.type)) ?? 0;
  return group.map(({ events, start }, at) => {
    const kept =
      start === undefined ? events : events.filter(({ envelope }) => stored.has(envelope.id));
    const deliveries = kept.reduce((sum, event) => sum + countConsumers(event), 0);
    const counts = { events: events.length, deliveries };
    return start === undefined ? counts : { verdict: verdicts[at], ...counts };
  });
}
