import { isAt, type Position } from "../diagnosis/place.ts";
import { letterIdsOf, type Story, type StoryEnvelope } from "./story.ts";

/** One instance has sent an event to another, which may not have started. */
export interface Exchange {
  readonly from: Position;
  readonly to: Position;
}

/** An event that has reached an instance, whether or not that took it. */
export interface Arrival extends Position, Pick<StoryEnvelope, "seq" | "id" | "topic" | "type"> {
  /** The instance that published it. */
  readonly sender?: Position | undefined;
  /** The revision that it gave the instance which it reached. */
  readonly revision?: number | undefined;
}

/** What has happened because of one subject of a story. */
export interface Consequences {
  /** The instances that it has started, at any depth. */
  readonly started: readonly Position[];
  readonly letterIds: ReadonlySet<string>;
}

/** Whether a machine has one of the story's subjects only by chance. */
export function isNamesake({ namesakes }: Pick<Story, "namesakes">, at: Position): boolean {
  return namesakes.some(isAt(at));
}

export function exchangesOf({ envelopes }: Story): readonly Exchange[] {
  const all = envelopes.flatMap(({ machineId, subject, consumers }) =>
    consumers.flatMap((one) =>
      machineId !== null && one.isMachine
        ? { from: { machineId, subject }, to: { machineId: one.name, subject: one.subject } }
        : [],
    ),
  );
  return [...new Map(all.map((one) => [JSON.stringify(one), one])).values()];
}

export function arrivalsOf({ envelopes }: Story): readonly Arrival[] {
  return envelopes.flatMap(({ seq, id, topic, type, consumers, machineId, subject }) => {
    const sender = machineId === null ? undefined : { machineId, subject };
    const event = { seq, id, topic, type, sender };
    return consumers
      .filter(({ isMachine, outcome }) => isMachine && outcome === "handled")
      .map((one) => ({
        ...event,
        machineId: one.name,
        subject: one.subject,
        revision: one.revision ?? undefined,
      }));
  });
}

/** Follow a story's envelopes forward from a subject. From the subject that began it, that is the whole story. */
export function consequencesOf(story: Story, subject: string): Consequences {
  const members = story.instances.filter(
    ({ relation }) => relation === "own" || relation === "started",
  );
  if (story.subject === subject)
    return {
      started: members.filter((one) => one.subject !== subject),
      letterIds: new Set(letterIdsOf(story)),
    };
  const subjects = new Set([subject]);
  const causes = new Set<string | null>();
  const envelopes: StoryEnvelope[] = [];
  for (const envelope of story.envelopes) {
    const { machineId, consumers } = envelope;
    const isOwn =
      subjects.has(envelope.subject) &&
      (machineId === null || members.some(isAt({ machineId, subject: envelope.subject })));
    if (!isOwn && !causes.has(envelope.causationId)) {
      envelopes.push({
        ...envelope,
        consumers: consumers.filter((one) => subjects.has(one.subject)),
      });
      continue;
    }
    envelopes.push(envelope);
    causes.add(envelope.id);
    for (const { name, subject: reached, revision } of consumers)
      if (revision === 1 && members.some(isAt({ machineId: name, subject: reached })))
        subjects.add(reached);
  }
  return {
    started: members.filter((one) => one.subject !== subject && subjects.has(one.subject)),
    letterIds: new Set(letterIdsOf({ ...story, envelopes })),
  };
}
