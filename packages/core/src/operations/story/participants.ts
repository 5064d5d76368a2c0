// A story's rules compare participants. A participant is a subject, unless several things have the same number: order 42
// and payment 42 are then two, each named by the subject and the machine of its oldest instance.

import type { Position } from "../diagnosis/place.ts";
import { groupNamesakes, isNamedKey, isSerial, sharesIds } from "./namesakes.ts";
import type { StoryEnvelope } from "./story.ts";
import type {
  Frontier,
  MetInstance,
  StoredInstance,
  StoredStories,
  StoryRoute,
  StorySource,
} from "./story-source.ts";

/** No subject can contain it. */
const SEPARATOR = "\0";

/** The subject of a participant. */
export function subjectOf(participant: string): string {
  return participant.split(SEPARATOR)[0] ?? participant;
}

/** The machine that distinguishes a participant from others with its subject, if it has a serial one. */
export function machineOf(participant: string): string | undefined {
  return participant.split(SEPARATOR)[1];
}

/** A source whose subjects are participants. */
export interface Participants extends StorySource {
  /** Without a machine: the subject's oldest participant, preferring one that no machine has started. */
  find(subject: string, machineId: string | undefined): Promise<string>;
  /** The machines that were met under the subjects of these participants, and belong to none of them. */
  listNamesakes(participants: ReadonlySet<string>): readonly Position[];
}

export function readParticipants(store: StoredStories): Participants {
  const groups = new Map<string, readonly (readonly StoredInstance[])[]>();
  const met = new Map<string, Position & { readonly participant: string }>();
  const asked = new Set<string>();
  let routes: readonly StoryRoute[] | undefined;

  async function load(subjects: readonly string[]): Promise<void> {
    const unknown = [...new Set(subjects)].filter((subject) => !groups.has(subject));
    const instances = await store.listInstances(unknown);
    if (instances.some(({ subject }) => isSerial(subject))) routes ??= await store.listRoutes();
    for (const subject of unknown) {
      const own = instances.filter((one) => one.subject === subject);
      groups.set(subject, isSerial(subject) ? groupNamesakes(own, routes ?? []) : [own]);
      for (const one of own) participantAt(one);
    }
  }

  const loadSerials = (subjects: readonly string[]): Promise<void> =>
    load(subjects.filter(isSerial));
  const groupsOf = (subject: string) => (isSerial(subject) && groups.get(subject)) || [];
  const nameOf = (subject: string, machineId: string | undefined): string =>
    machineId === undefined ? subject : `${subject}${SEPARATOR}${machineId}`;

  /** @param sender - the machine that sent it an event under the same subject, which matters if it has no instance */
  function participantAt({ machineId, subject }: Position, sender?: string | null): string {
    const all = groupsOf(subject);
    if (all.length === 0) return subject;
    const has = (id: unknown) => all.find((group) => group.some((one) => one.machineId === id));
    const absent = { machineId, publishes: [] };
    const group =
      has(machineId) ??
      has(sender) ??
      all.find((each) => each.some((one) => sharesIds(one, absent, routes ?? [])));
    const key = nameOf(subject, machineId);
    const participant =
      (group ? undefined : met.get(key)?.participant) ??
      nameOf(subject, group?.[0]?.machineId ?? machineId);
    met.set(key, { machineId, subject, participant });
    return participant;
  }

  /** The only participant of a subject, or else none of them. */
  function soleOf(subject: string): string {
    const [group, ...others] = groupsOf(subject);
    return nameOf(subject, others.length === 0 ? group?.[0]?.machineId : undefined);
  }

  /** An event from outside belongs to the machine that it reached under its subject, or would have reached, or whose id its data gives. */
  function ownerOf(envelope: StoryEnvelope): string {
    const { machineId, subject, topic, type, consumers, subjectPaths = [] } = envelope;
    if (machineId !== null) return participantAt({ machineId, subject });
    const reached = consumers.filter(({ isMachine }) => isMachine);
    const named = (routes ?? []).filter(
      (one) => isNamedKey(one) && subjectPaths.includes(one.keyFrom ?? ""),
    );
    const [meant, ...rivals] = new Set(named.map((one) => one.machineId));
    const own =
      reached.find((one) => one.subject === subject)?.name ??
      (rivals.length === 0 ? meant : undefined);
    if (reached.length > 0) return own ? participantAt({ machineId: own, subject }) : subject;
    const route = routes?.find((one) => one.topic === topic && one.type === type && !one.keyFrom);
    return route ? participantAt({ machineId: route.machineId, subject }) : soleOf(subject);
  }

  function toEnvelope(envelope: StoryEnvelope): StoryEnvelope {
    const owner = ownerOf(envelope);
    const consumers = envelope.consumers.map((one) => {
      const isSame = one.subject === envelope.subject;
      if (!one.isMachine) return isSame ? { ...one, subject: owner } : one;
      const at = { machineId: one.name, subject: one.subject };
      return { ...one, subject: participantAt(at, isSame ? envelope.machineId : null) };
    });
    return { ...envelope, subject: owner, consumers };
  }

  function toInstance(stored: StoredInstance): MetInstance {
    const { start, parent } = stored;
    const participant = participantAt(stored);
    const senderOf = (subject: string): string => {
      if (start?.machineId) return participantAt({ machineId: start.machineId, subject });
      return subject === stored.subject ? participant : soleOf(subject);
    };
    const starter = start && senderOf(start.subject);
    const isServing =
      stored.takesStartAgain && Boolean(start?.machineId) && starter !== participant;
    return {
      ...stored,
      subject: participant,
      isLongLived: stored.isLongLived || isServing,
      parent: parent && participantAt(parent),
      start: start && { ...start, subject: starter ?? start.subject },
      otherSenders: stored.otherSenders.map(senderOf),
    };
  }

  /** Whether an envelope was read only because another participant has the subject of one that was asked for. */
  function isByChance(envelope: StoryEnvelope, { causes, correlationId }: Frontier): boolean {
    const touched = [envelope, ...envelope.consumers].map(({ subject }) => subject);
    return (
      touched.some((one) => isSerial(subjectOf(one))) &&
      !touched.some((one) => asked.has(one)) &&
      !causes.some(({ id }) => id === envelope.causationId) &&
      envelope.correlationId !== correlationId
    );
  }

  return {
    async find(subject, machineId) {
      await load([subject]);
      if (machineId !== undefined) return participantAt({ machineId, subject });
      const firsts = groupsOf(subject).flatMap(([first]) => first ?? []);
      const first = firsts.find((one) => !one.start?.machineId && !one.isLongLived) ?? firsts[0];
      return nameOf(subject, first?.machineId);
    },
    listNamesakes(participants) {
      const subjects = new Set([...participants].map(subjectOf));
      return [...met.values()]
        .filter((one) => subjects.has(one.subject) && !participants.has(one.participant))
        .map(({ machineId, subject }) => ({ machineId, subject }));
    },
    async listInstances(participants) {
      const subjects = [...new Set(participants.map(subjectOf))];
      await load(subjects);
      const stored = subjects
        .flatMap((subject) => groups.get(subject)?.flat() ?? [])
        .filter((one) => participants.includes(participantAt(one)));
      const others = stored.flatMap((one) => [one.start ?? [], one.parent ?? []].flat());
      await loadSerials([
        ...others.map(({ subject }) => subject),
        ...stored.flatMap(({ otherSenders }) => otherSenders),
      ]);
      return stored.map(toInstance);
    },
    async sampleConversation(correlationId) {
      const { first, instances } = await store.sampleConversation(correlationId);
      await loadSerials(instances.map(({ subject }) => subject));
      const opener = instances.find(({ subject }) => subject === first?.subject);
      return {
        first: first && { ...first, subject: opener ? participantAt(opener) : first.subject },
        instances: instances.map((one) => ({ ...one, subject: participantAt(one) })),
      };
    },
    async listOrigins(participant) {
      const machineId = machineOf(participant);
      const subject = subjectOf(participant);
      const group = groupsOf(subject).find(([first]) => first?.machineId === machineId);
      const machineIds = machineId ? (group?.map((one) => one.machineId) ?? [machineId]) : null;
      const origins = await store.listOrigins(subject, machineIds);
      await loadSerials(origins.map((one) => one.subject));
      const found = origins.flatMap(({ machineId, subject }) => {
        if (machineId !== null) return participantAt({ machineId, subject });
        return isSerial(subject) ? [] : subject;
      });
      return [...new Set(found)].filter((one) => one !== participant);
    },
    async advance(frontier) {
      for (const one of frontier.subjects) asked.add(one);
      const { envelopes, children, isCut } = await store.advance({
        ...frontier,
        subjects: [...new Set(frontier.subjects.map(subjectOf))],
        causes: frontier.causes.map((one) => ({ ...one, subject: subjectOf(one.subject) })),
      });
      const touched = envelopes.flatMap((one) => [one, ...one.consumers]);
      await loadSerials(touched.map(({ subject }) => subject));
      return {
        envelopes: envelopes.map(toEnvelope).filter((one) => !isByChance(one, frontier)),
        children: children.flatMap((one) =>
          asked.has(participantAt(one.parent)) ? one.subject : [],
        ),
        isCut,
      };
    },
  };
}
