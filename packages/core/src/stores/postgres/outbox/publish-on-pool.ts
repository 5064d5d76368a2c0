import { StoreUnavailableError } from "../../../kernel/errors.ts";
import { gather } from "../../../kernel/gather.ts";
import { groupCalls, upToWeight } from "../../../kernel/group-calls.ts";
import type { PoolNotifier } from "../pool-notifier.ts";
import { CHANGE_CHANNEL, FEED_CHANNEL, WORK_CHANNEL } from "../workers/channels.ts";
import type { Direction } from "./direction.ts";
import { type OutgoingEvent, storingEvents } from "./event-rows.ts";
import { hintOf } from "./hint-at.ts";
import { areKnownSubjects, keyColumns } from "./known-subject.ts";
import { type Publication, type Published, publishAndWake } from "./publish-and-wake.ts";

/** Whoever sends it wakes the projects, and the feeds of the topics. Who takes an envelope is a matter of its topic and type. */
const REPORT = `, takers AS (
    SELECT e.topic, e.type, (SELECT count(*) FROM waiting w WHERE w.event_seq = e.seq) AS n
    FROM (SELECT topic, type, min(seq) AS seq FROM arrived GROUP BY topic, type) e
  )
  SELECT (SELECT json_agg(t) FROM takers t) AS takers,
         (SELECT array_agg(DISTINCT project) FROM waiting) AS projects,
         (SELECT array_agg(topic) FROM fed) AS topics`;
const publish = storingEvents("publish events", REPORT);
const publishStarts = storingEvents(
  "publish events",
  `${REPORT}, ${areKnownSubjects(13)} AS known`,
);

interface GroupRow {
  readonly takers: readonly { readonly topic: string; readonly type: string; readonly n: number }[];
  readonly projects: readonly string[] | null;
  readonly topics: readonly string[] | null;
  readonly known?: readonly string[];
}

/** Envelopes of several publishers that go into one transaction. */
const TOGETHER_MAX = 256;
/** Such transactions under way at once. */
const GROUPS_MAX = 4;

type Publisher = (publication: Publication) => Promise<Published>;

const publishersOf = new WeakMap<PoolNotifier, Partial<Record<Direction, Publisher>>>();

/** Publish on a pool, together with whoever does so at the same time; see `publishEvents`. */
export function publishOnPool(
  notifier: PoolNotifier,
  publication: Publication,
): Promise<Published> {
  const ofPool = publishersOf.get(notifier) ?? {};
  publishersOf.set(notifier, ofPool);
  const { direction } = publication;
  ofPool[direction] ??= groupCalls({
    run: (group) => publishGroup(notifier, group),
    choose: upToWeight(({ events }) => events.length, TOGETHER_MAX),
    groupsMax: GROUPS_MAX,
    isShared: (error) => error instanceof StoreUnavailableError,
  });
  return ofPool[direction](publication);
}

/** Where little is published, whoever waits for the events is woken by their commit, and begins an exchange earlier. */
async function publishGroup(
  notifier: PoolNotifier,
  group: readonly Publication[],
): Promise<readonly Published[]> {
  const [first] = group;
  if (first === undefined) return [];
  const alone = group.length === 1 ? notifier.ifQuiet(() => publishAndWake(first)) : undefined;
  return alone === undefined ? publishAndNotify(notifier, first, group) : [await alone];
}

/** Where much is published, whoever waits for it is woken once for many transactions. */
async function publishAndNotify(
  { notify }: PoolNotifier,
  { sql, direction }: Publication,
  group: readonly Publication[],
): Promise<readonly Published[]> {
  const rows = gather(group, (publication) => publication.rows);
  const keys = group.map(({ lookUp }) => lookUp).filter((key) => key !== undefined);
  const { operation, text, values } =
    keys.length === 0 ? publish(rows) : publishStarts(rows, ...keyColumns(keys));
  const [published] = await sql.query<GroupRow>(operation, text, values);
  for (const project of published?.projects ?? []) notify(WORK_CHANNEL, project);
  for (const topic of published?.topics ?? []) notify(FEED_CHANNEL, topic);
  const hint = hintOf(
    gather(group, ({ events }) => events),
    direction,
  );
  if (hint !== null) notify(CHANGE_CHANNEL, hint);
  return resultsOf(group, published?.takers ?? [], published?.known ?? []);
}

function resultsOf(
  group: readonly Publication[],
  takers: GroupRow["takers"],
  known: readonly string[],
): readonly Published[] {
  const nameOf = (topic: string, type: string) => `${topic}\0${type}`;
  const byName = new Map(takers.map(({ topic, type, n }) => [nameOf(topic, type), n]));
  const takersOf = ({ topic, envelope }: OutgoingEvent) =>
    byName.get(nameOf(topic, envelope.type)) ?? 0;
  const answers = known.values();
  return group.map(({ events, lookUp }) => {
    const deliveries = events.reduce((sum, event) => sum + takersOf(event), 0);
    const counts = { events: events.length, deliveries };
    return lookUp === undefined ? counts : { wasKnown: answers.next().value === "true", ...counts };
  });
}
