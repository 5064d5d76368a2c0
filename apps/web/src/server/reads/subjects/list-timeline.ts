import type { ErrorRecord } from "@sagascope/core";
import {
  type DisplayRedaction,
  descendantsOf,
  isNamesake,
  isOfEarlierLife,
  letterIdsOf,
  listUnnamedSenders,
  mainSubjectsOf,
  readKnownServices,
  readStory,
  type Story,
  shownEnvelopesOf,
} from "@sagascope/core/internal";
import { workLabel } from "@sagascope/core/internal/sagas";
import { fromPrisma } from "@sagascope/core/postgres";
import { Prisma, type PrismaClient } from "@sagascope/database";
import { itemSuffix, TERMINATE_EVENT, triggerWords } from "@/lib/event-words.ts";
import { paths } from "@/lib/paths.ts";
import { readInstanceLabels, readLabels } from "../charts/chart-labels.ts";
import { letterTitle } from "../dead-letters/letter-errors.ts";
import { readEventRefs } from "../envelopes/event-refs.ts";
import { contextsOf, numberAttempts } from "../instances/list-calls.ts";
import { type Key, keysQuery } from "../instances/matching-instances.ts";
import { listOwnSteps } from "../instances/own-steps.ts";
import { nameObserved } from "../observers/name-observed.ts";
import { readRedaction, shownErrors } from "../redacted.ts";
import { getSagaModels } from "../sagas/read-saga.ts";
import { listAttempts } from "./list-attempts.ts";

const ENTRIES_MAX = 200;
const OCCURRENCES_MAX = 20;
/** Read one extra row, to detect truncation. */
const take = ENTRIES_MAX + 1;

/** One thing that happened to a subject. */
export interface TimelineEntry {
  readonly id: string;
  readonly kind: "step" | "event" | "failure" | "letter" | "resolution" | "action";
  readonly at: Date;
  /** The machine, consumer, sending service or operator. An event of no known service has its source, and one of an unnamed observer has none. */
  readonly actor: string;
  /** Set if it happened under another subject of the story, other than a child saga's. */
  readonly subject?: string | undefined;
  readonly title: string;
  readonly detail: string;
  readonly href: string;
}

/**
 * The most recent history of a subject's story, with the failures and repairs of its child sagas, oldest first;
 * `more` if earlier entries exist.
 */
export async function listTimeline(
  prisma: PrismaClient,
  subject: string,
  machineId?: string,
): Promise<{ readonly entries: readonly TimelineEntry[]; readonly more: boolean }> {
  const [redaction, story] = await Promise.all([
    readRedaction(prisma),
    readStory(fromPrisma(prisma), subject, machineId),
  ]);
  const subjects = [...new Set([subject, ...mainSubjectsOf(story)])];
  const isMain = (one: Key): boolean => subjects.includes(one.subject) && !isNamesake(story, one);
  const children = await listTroubledChildren(prisma, subjects, story.namesakes);
  const family = [...story.instances.filter(isMain), ...children];
  const shared = story.instances.filter(({ relation }) => relation === "shared").slice(-take);
  const steps = await listOwnSteps(prisma, [...family, ...shared]);
  const isChild = (of: string | undefined): boolean => children.some((one) => one.subject === of);
  const parts = await Promise.all([
    listSteps(prisma, {
      OR: steps.map((of) => {
        if (isMain(of)) return of;
        return isChild(of.subject)
          ? { ...of, causeKind: "command" }
          : { ...of, revision: { in: revisionsOf(story, of) } };
      }),
    }),
    listEvents(prisma, story),
    listActions(prisma, subject, subjects, story.namesakes),
    listFailures(prisma, family, redaction),
    listLetters(prisma, [...subjects, ...children.map((child) => child.subject)], story, redaction),
  ]);
  const entries = parts
    .flatMap((part) => part.toReversed())
    .map(({ subject: of, ...entry }) =>
      of === subject || isChild(of) ? entry : { ...entry, subject: of },
    )
    .sort((one, other) => one.at.getTime() - other.at.getTime());
  return { entries: entries.slice(-ENTRIES_MAX), more: entries.length > ENTRIES_MAX };
}

/** The transitions of a shared instance that the story's envelopes caused. */
function revisionsOf({ envelopes }: Story, { machineId, subject }: Key): number[] {
  return envelopes
    .flatMap(({ consumers }) => consumers)
    .filter((one) => one.name === machineId && one.subject === subject)
    .flatMap(({ revision }) => revision ?? []);
}

/** The subjects' descendants that have a dead letter or a failed call. */
function listTroubledChildren(
  prisma: PrismaClient,
  subjects: string[],
  namesakes: readonly Key[],
): Promise<Key[]> {
  return prisma.$queryRaw<Key[]>`
    SELECT d.machine_id AS "machineId", d.subject
    FROM sagascope.instance i CROSS JOIN LATERAL (${Prisma.raw(descendantsOf("i"))}) AS d
    WHERE i.subject = ANY(${subjects}::text[]) AND (i.machine_id, i.subject) NOT IN (${keysQuery(namesakes)}) AND (
      EXISTS (SELECT FROM sagascope.dead_letter l WHERE l.subject = d.subject OFFSET 0)
      OR EXISTS (
        SELECT FROM sagascope.effect e
        WHERE e.machine_id = d.machine_id AND e.subject = d.subject AND e.errors::text <> '[]' OFFSET 0))
    ORDER BY d.finished_at DESC LIMIT ${take}`;
}

async function listSteps(
  prisma: PrismaClient,
  where: Prisma.HistoryWhereInput,
): Promise<TimelineEntry[]> {
  const rows = await prisma.history.findMany({
    where,
    select: {
      machineId: true,
      subject: true,
      revision: true,
      chartId: true,
      at: true,
      event: true,
      states: true,
      causeKind: true,
    },
    orderBy: [{ at: "desc" }, { revision: "desc" }],
    take,
  });
  const labels = await readLabels(prisma, rows);
  const labelled = (await withoutLastBackoffs(prisma, rows)).map((row) => {
    const { state, event } = labels(row);
    return { ...row, states: row.states.map((path) => state(path)), event: event(row.event) };
  });
  return labelled.map(({ machineId, subject, revision, at, event, states, causeKind }) => ({
    id: `step ${machineId} ${subject} ${revision}`,
    kind: "step",
    at,
    actor: machineId,
    subject,
    title: `→ ${states.join(", ")}`,
    detail: `${event === TERMINATE_EVENT ? "terminated without compensation" : triggerWords(event)}${causeKind === "command" ? ", by an operator" : ""}`,
    href: paths.instance(machineId, subject, { rev: revision }),
  }));
}

interface Transition extends Key {
  readonly revision: number;
  readonly chartId: number;
  readonly event: string;
  readonly states: readonly string[];
}

/** A step's last failure passes through its retry state too. That is left out, so that no retry shows which never happened. */
async function withoutLastBackoffs<Row extends Transition>(
  prisma: PrismaClient,
  rows: readonly Row[],
): Promise<Row[]> {
  const models = await getSagaModels(prisma, [...new Set(rows.map(({ chartId }) => chartId))]);
  const beside = (row: Row, by: number): Row | undefined =>
    rows.find(
      (one) =>
        one.machineId === row.machineId &&
        one.subject === row.subject &&
        one.revision === row.revision + by,
    );
  const isLastBackoff = (row: Row): boolean => {
    const step = models
      .get(row.chartId)
      ?.saga?.steps.find(({ retryState }) => row.states.join() === retryState);
    const next = beside(row, 1);
    return (
      step !== undefined &&
      next?.event.startsWith("after.") === true &&
      !next.states.includes(step.state)
    );
  };
  return rows
    .filter((row) => !isLastBackoff(row))
    .map((row) => {
      const before = beside(row, -1);
      return before && isLastBackoff(before) ? { ...row, event: before.event } : row;
    });
}

async function listActions(
  prisma: PrismaClient,
  ofSubject: string,
  others: string[],
  namesakes: readonly Key[],
): Promise<TimelineEntry[]> {
  const attempts = await listAttempts(prisma, ofSubject, { others, namesakes });
  return attempts.map(
    ({ id, at, actor, action, reason, result, machineId, subject, letterId }) => ({
      id: `action ${id}`,
      kind: "action",
      at,
      actor,
      subject,
      title: `${action}: ${result}`,
      detail: reason === undefined ? "" : `“${reason}”`,
      href:
        letterId === undefined
          ? paths.instance(machineId ?? "", subject)
          : paths.deadLetter(letterId),
    }),
  );
}

async function listEvents(prisma: PrismaClient, story: Story): Promise<TimelineEntry[]> {
  const rows = shownEnvelopesOf(story)
    .filter(({ subject }) => story.subjects.get(subject) !== "child")
    .slice(-take)
    .reverse();
  const topics = rows.map(({ topic }) => topic);
  const sql = fromPrisma(prisma);
  const [refOf, nameSender, unnamed] = await Promise.all([
    readEventRefs(prisma, rows),
    nameObserved(prisma, topics),
    readKnownServices(sql).then((known) => listUnnamedSenders(sql, known)),
  ]);
  const senderOf = (row: Story["envelopes"][number]): string => {
    const name = nameSender(row);
    return name !== null && unnamed.includes(name) ? "" : (name ?? row.source);
  };
  return rows.map((row) => ({
    id: `event ${row.seq}`,
    kind: "event",
    at: new Date(row.atMs),
    subject: row.subject,
    actor: row.machineId ?? senderOf(row),
    title: row.type,
    detail: `${row.machineId === null ? "received on" : "published to"} ${row.topic}`,
    href: paths.conversation(row.correlationId, { event: refOf(row) }),
  }));
}

async function listFailures(
  prisma: PrismaClient,
  keys: readonly Key[],
  redaction: DisplayRedaction,
): Promise<TimelineEntry[]> {
  const rows = await prisma.$queryRaw<
    {
      id: string;
      machineId: string;
      subject: string;
      src: string;
      ref: string;
      errors: unknown;
      call: unknown;
      idempotencyKey: string;
      createdAt: Date;
    }[]
  >`
    SELECT e.id::text, e.machine_id AS "machineId", e.subject, e.src, e.ref, e.errors, sagascope.whole(e.call) AS call,
           e.idempotency_key AS "idempotencyKey", e.created_at AS "createdAt"
    FROM (${keysQuery(keys)}) AS k JOIN sagascope.effect e USING (machine_id, subject)
    WHERE e.errors::text <> '[]'
    ORDER BY e.created_at DESC LIMIT ${take}`;
  const labels = await readInstanceLabels(prisma, rows);
  const contextOf = contextsOf(rows);
  return rows.flatMap((row) =>
    numberAttempts(
      shownErrors(row.errors, redaction.of(row.machineId), [row.call, contextOf(row)]),
      row.call,
    )
      .map(
        ({ name, message, at = row.createdAt, attempt }, index): TimelineEntry => ({
          id: `failure ${row.id} ${index}`,
          kind: "failure",
          at,
          actor: row.machineId,
          subject: row.subject,
          title: `${labels(row).call(row.src)}${itemSuffix(row.ref)} ${(row.errors as ErrorRecord[])[index]?.isKeyRefused ? "was refused" : "failed"}`,
          detail: `attempt ${attempt}: ${message || name}`,
          href: paths.instance(row.machineId, row.subject),
        }),
      )
      .reverse(),
  );
}

async function listLetters(
  prisma: PrismaClient,
  subjects: string[],
  story: Story,
  redaction: DisplayRedaction,
): Promise<TimelineEntry[]> {
  const latest = await prisma.$queryRaw<{ id: string }[]>`
    SELECT id FROM sagascope.dead_letter d WHERE subject = ANY(${subjects}::text[]) AND NOT ${Prisma.raw(isOfEarlierLife("d"))}
      AND (consumer, subject) NOT IN (${keysQuery(story.namesakes)})
    ORDER BY last_seen_at DESC LIMIT ${take}`;
  const rows = await prisma.deadLetter.findMany({
    where: { id: { in: [...latest.map(({ id }) => id), ...letterIdsOf(story)] } },
    select: {
      id: true,
      machineId: true,
      consumer: true,
      subject: true,
      eventType: true,
      causeTitle: true,
      errors: true,
      capturedAt: true,
      resolvedAt: true,
      resolution: true,
      source: true,
      lastSeenAt: true,
      occurrences: true,
      deadLetterOccurrences: {
        select: { number: true, at: true, reason: true, errors: true },
        orderBy: { number: "desc" },
        take: OCCURRENCES_MAX,
      },
    },
    orderBy: { lastSeenAt: "desc" },
    take,
  });
  return rows.flatMap((row): TimelineEntry[] => {
    const { id, consumer: actor, resolvedAt, resolution } = row;
    const eventType = workLabel(row.eventType);
    const shared = { actor, subject: row.subject, href: paths.deadLetter(id) };
    // Describe each failure from its own occurrence row, because the dead letter's row holds only the latest error.
    const failures =
      row.deadLetterOccurrences.length > 0
        ? row.deadLetterOccurrences
        : [{ number: row.occurrences, at: row.lastSeenAt, reason: "", errors: row.errors }];
    const captured = failures.map(
      ({ number, at, reason, errors }): TimelineEntry => ({
        ...shared,
        id: number === 1 ? `letter ${id}` : `letter ${id} ${number}`,
        kind: "letter",
        at: number === 1 ? firstFailureAt({ ...row, errors }, story) : at,
        title: `Dead-lettered ${eventType}`.trim() + (number === 1 ? "" : " again"),
        detail: letterTitle(
          number === row.occurrences
            ? row
            : { machineId: row.machineId, causeTitle: reason, errors },
          redaction,
        ),
      }),
    );
    if (resolvedAt === null) return captured;
    const isSent = row.source === "external" && resolution === "replayed";
    const resolved = isSent
      ? "Dead letter sent to its broker"
      : `Dead letter ${resolution ?? "resolved"}`;
    return [
      {
        ...shared,
        id: `resolution ${id}`,
        kind: isSent ? "event" : "resolution",
        at: resolvedAt,
        title: resolved,
        detail: eventType,
      },
      ...captured,
    ];
  });
}

/** An imported dead letter may have waited in its queue for long, so it has the time of its failure, if that was recorded. */
function firstFailureAt(
  letter: Pick<
    Prisma.DeadLetterGetPayload<object>,
    "source" | "subject" | "eventType" | "capturedAt" | "errors"
  >,
  { envelopes }: Story,
): Date {
  const { source, errors, capturedAt } = letter;
  if (source !== "external" || !Array.isArray(errors)) return capturedAt;
  const failedMs = Date.parse((errors.at(-1) as Partial<ErrorRecord> | undefined)?.at ?? "");
  if (Number.isNaN(failedMs)) return capturedAt;
  // RabbitMQ records whole seconds, and clocks differ, but no message fails before it is sent.
  const own = envelopes.filter(({ subject }) => subject === letter.subject);
  const rejected = own.filter(({ type }) => type === letter.eventType);
  const times = (rejected.length > 0 ? rejected : own).map(({ atMs }) => atMs);
  const sentMs = times.length > 0 ? Math.min(...times) : failedMs;
  return new Date(Math.min(Math.max(failedMs, sentMs), capturedAt.getTime()));
}
