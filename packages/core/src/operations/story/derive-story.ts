import { machineOf, readParticipants, subjectOf } from "./participants.ts";
import {
  STORY_LIMITS,
  type Story,
  type StoryEnvelope,
  type StoryInstance,
  type StoryRelation,
} from "./story.ts";
import { type Findings, type Selection, selectEnvelopes, selectStarted } from "./story-rules.ts";
import type {
  ConversationSample,
  MetInstance,
  StoredStories,
  StorySource,
} from "./story-source.ts";

/** A subject at which a story may begin. */
interface Beginning {
  readonly subject: string;
  readonly own: readonly MetInstance[];
  readonly conversation: ConversationSample | undefined;
}

/** How many subjects a story is followed back through. */
const ORIGINS_MAX = 6;

/**
 * The story that a subject belongs to. That is the story of the subject that started it, unless that one has started
 * several of its kind, as a batch does.
 *
 * @param machineId - says which is meant, if several things have the same number
 */
export async function deriveStory(
  store: StoredStories,
  subject: string,
  machineId?: string,
): Promise<Story> {
  const source = readParticipants(store);
  const asked = await source.find(subject, machineId);
  const story = await climb(source, asked);
  const { startedBy } = story;
  const withSubject = <One extends { readonly subject: string }>(one: One): One => ({
    ...one,
    subject: subjectOf(one.subject),
  });
  const subjects = new Map<string, Exclude<StoryRelation, "shared">>();
  for (const [participant, relation] of story.subjects)
    if (!subjects.has(subjectOf(participant))) subjects.set(subjectOf(participant), relation);
  return {
    ...withSubject(story),
    machineId: machineOf(story.subject),
    startedBy: startedBy && subjectOf(startedBy),
    startedByMachineId: startedBy && machineOf(startedBy),
    subjects,
    namesakes: source.listNamesakes(new Set([...story.subjects.keys(), asked])),
    coincident: story.instances
      .filter((one) => one.relation !== "shared" && one.subject !== asked)
      .map(withSubject)
      .filter((one) => one.subject === subject),
    envelopes: story.envelopes.map((one) => ({
      ...withSubject(one),
      consumers: one.consumers.map(withSubject),
    })),
    instances: story.instances.map(withSubject),
  };
}

/** The widest story that a participant is the only one of its kind in. */
async function climb(source: StorySource, subject: string): Promise<Story> {
  let beginning = await readBeginning(source, subject, await source.listInstances([subject]));
  let story: Story | undefined;
  let startedBy = beginning.own[0]?.parent ?? undefined;
  for (let level = 0; level < ORIGINS_MAX && startedBy === undefined; level += 1) {
    const started = beginning;
    const origin = await findOrigin(source, started);
    if (origin === undefined) break;
    const wider = await follow(source, origin, (kept) => hasSiblings(kept, started));
    const isSole = !hasSiblings(wider.envelopes, started);
    const isPart =
      started.own.length === 0
        ? machinesReached(wider.envelopes, subject).length > 0
        : wider.subjects.has(started.subject);
    if (!isSole) startedBy = origin.subject;
    if (!isSole || !isPart) break;
    [beginning, story] = [origin, wider];
  }
  return { ...(story ?? (await follow(source, beginning))), startedBy };
}

async function readBeginning(
  source: StorySource,
  subject: string,
  own: readonly MetInstance[],
): Promise<Beginning> {
  const conversation = own[0] && (await source.sampleConversation(own[0].correlationId));
  return { subject, own, conversation };
}

/** The nearest older subject that may have started this one. */
async function findOrigin(
  source: StorySource,
  { subject, own: started, conversation }: Beginning,
): Promise<Beginning | undefined> {
  const [first] = started;
  if (first?.isLongLived) return undefined;
  const opener = conversation?.instances[0]?.subject ?? subject;
  const mayBeCaused = ({ start }: MetInstance): boolean =>
    start !== null &&
    (start.subject !== subject || (start.machineId === null && start.causationId !== null));
  const causes =
    first === undefined || started.some(mayBeCaused) ? await source.listOrigins(subject) : [];
  const origins = [...causes, ...(opener === subject ? [] : [opener])];
  const instances = await source.listInstances([...new Set(origins)]);
  for (const origin of origins) {
    const own = instances.filter((one) => one.subject === origin);
    const [oldest] = own;
    if (oldest === undefined || oldest.isLongLived || oldest.parent !== null) continue;
    if (first && (oldest.startedAtMs >= first.startedAtMs || oldest.machineId === first.machineId))
      continue;
    return readBeginning(source, origin, own);
  }
  return undefined;
}

function machinesReached(envelopes: readonly StoryEnvelope[], subject: string): string[] {
  return envelopes.flatMap(({ consumers }) =>
    consumers.flatMap((one) => (one.isMachine && one.subject === subject ? one.name : [])),
  );
}

/** Whether the envelopes have reached a subject's first machine under another subject too. */
function hasSiblings(envelopes: readonly StoryEnvelope[], { subject, own }: Beginning): boolean {
  const machineId = own[0]?.machineId ?? machinesReached(envelopes, subject)[0];
  return envelopes.some(({ consumers }) =>
    consumers.some((one) => one.name === machineId && one.subject !== subject),
  );
}

function ownsConversation({ subject, own: [first], conversation }: Beginning): boolean {
  if (first === undefined || conversation === undefined || first.parent !== null) return false;
  const { instances, first: opening } = conversation;
  if (instances.some((one) => one.machineId === first.machineId && one.subject !== subject))
    return false;
  // A full sample need not contain the oldest instance.
  if (instances.length <= STORY_LIMITS.subjects) return instances[0]?.subject === subject;
  return opening?.subject === subject || (opening !== null && opening.seq === first.start?.seq);
}

/** Read forwards from a subject in rounds, until nothing new belongs to its story or `isEnough` says so. */
async function follow(
  source: StorySource,
  beginning: Beginning,
  isEnough: (kept: readonly StoryEnvelope[]) => boolean = () => false,
): Promise<Story> {
  const { subject, own, conversation } = beginning;
  const correlationId =
    ownsConversation(beginning) && !own[0]?.isLongLived ? own[0]?.correlationId : undefined;
  const subjects = new Map<string, "own" | "started" | "child">([[subject, "own"]]);
  const instances = new Map([[subject, own]]);
  const envelopes: StoryEnvelope[] = [];
  const found: Findings = { subject, subjects, instances, envelopes, correlationId };
  const correlated = correlationId === undefined ? [] : (conversation?.instances ?? []);
  const asked = new Set<string | StoryEnvelope>();
  let selection: Selection = { kept: [], followed: [] };
  let isCut = false;
  const add = (more: readonly string[], relation: "started" | "child"): void => {
    for (const one of more.filter((each) => !subjects.has(each))) {
      if (subjects.size < STORY_LIMITS.subjects) subjects.set(one, relation);
      else isCut = true;
    }
  };
  for (let round = 0; !isEnough(selection.kept); round += 1) {
    const unread = [...subjects.keys()].filter((one) => !asked.has(one));
    const causes = selection.followed.filter((one) => !asked.has(one));
    if (unread.length + causes.length === 0) break;
    if (round === STORY_LIMITS.rounds || selection.kept.length > STORY_LIMITS.envelopes)
      return toStory(found, selection, true);
    for (const one of [...unread, ...causes]) asked.add(one);
    const next = await source.advance({
      subjects: unread,
      causes,
      correlationId: round === 0 ? correlationId : undefined,
      known: envelopes.map(({ seq }) => seq),
    });
    isCut ||= next.isCut;
    envelopes.push(...next.envelopes);
    envelopes.sort((one, other) => Number(BigInt(one.seq) - BigInt(other.seq)));
    const met = [...correlated, ...next.envelopes.flatMap((one) => [one, ...one.consumers])];
    await meet(source, instances, [...met.map((one) => one.subject), ...next.children]);
    add(selectStarted(found, selectEnvelopes(found)), "started");
    add(next.children, "child");
    selection = selectEnvelopes(found);
  }
  return toStory(found, selection, isCut || hasCutEffects(found, selection));
}

async function meet(
  source: StorySource,
  instances: Map<string, readonly MetInstance[]>,
  subjects: readonly string[],
): Promise<void> {
  const unknown = [...new Set(subjects)].filter((subject) => !instances.has(subject));
  for (const subject of unknown) instances.set(subject, []);
  for (const one of await source.listInstances(unknown))
    instances.set(one.subject, [...(instances.get(one.subject) ?? []), one]);
}

/** Whether an envelope has caused as many under foreign subjects as are read for one cause. */
function hasCutEffects({ subjects }: Findings, { kept }: Selection): boolean {
  const counts = new Map<string, number>();
  for (const { causationId, subject } of kept)
    if (causationId !== null && !subjects.has(subject))
      counts.set(causationId, (counts.get(causationId) ?? 0) + 1);
  return [...counts.values()].some((count) => count >= STORY_LIMITS.subjects);
}

function toStory(found: Findings, { kept }: Selection, isCut: boolean): Story {
  const { subject, subjects } = found;
  const first = found.instances.get(subject)?.[0];
  const envelopes = kept.slice(-STORY_LIMITS.envelopes);
  return {
    subject,
    startedBy: undefined,
    correlationId: first?.correlationId,
    ownsConversation: found.correlationId !== undefined,
    isLongLived: first?.isLongLived === true,
    isChild: Boolean(first?.parent),
    subjects,
    namesakes: [],
    envelopes,
    instances: participantsOf(found, envelopes),
    isCut: isCut || envelopes.length < kept.length,
  };
}

function participantsOf(found: Findings, envelopes: readonly StoryEnvelope[]): StoryInstance[] {
  const isPublisher = ({ machineId, subject, atMs }: StoryEnvelope): boolean =>
    found.instances
      .get(subject)
      ?.some((one) => one.machineId === machineId && one.lifeStartMs <= atMs) === true;
  const touched = new Set(
    envelopes.flatMap((envelope) => [
      ...(isPublisher(envelope) ? [`${envelope.machineId}\n${envelope.subject}`] : []),
      ...envelope.consumers
        .filter(({ outcome, revision }) => outcome !== "handled" || revision !== null)
        .map((one) => `${one.name}\n${one.subject}`),
    ]),
  );
  return [...found.instances.values()]
    .flat()
    .filter(
      ({ machineId, subject }) =>
        found.subjects.has(subject) || touched.has(`${machineId}\n${subject}`),
    )
    .sort((one, other) => one.startedAtMs - other.startedAtMs)
    .map(({ machineId, subject, isActive }) => ({
      machineId,
      subject,
      isActive,
      relation: found.subjects.get(subject) ?? "shared",
    }));
}
