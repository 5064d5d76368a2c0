import { findRejectedBy } from "../../../dead-letters/failed-consumer.ts";
import { maskError } from "../../../dead-letters/letter-display.ts";
import { defaultEventName } from "../../../envelope/event-names.ts";
import type { Redactor } from "../../../kernel/redaction/redactor.ts";
import { sendsKey } from "../../../ledger/key-facts.ts";
import { chartEventOf, roleOf } from "../../../operations/diagnosis/letter-role.ts";
import { isInDoubt } from "../../../operations/diagnosis/letter-step.ts";
import { isAt, type Position } from "../../../operations/diagnosis/place.ts";
import {
  currentRoundOf,
  type LetterDetails,
  lastErrorText,
  lastOf,
  letterDetailsOf,
  thrownText,
} from "../../../operations/diagnosis/saga-facts.ts";
import { declaredWakeTime } from "../../../operations/diagnosis/saga-waits.ts";
import type {
  CallFacts,
  ChildFacts,
  DeliveryFacts,
  InstanceFacts,
  LetterFacts,
  MachineFacts,
  RecordedCause,
  RouteFacts,
  SubjectFacts,
} from "../../../operations/diagnosis/subject-facts.ts";
import { findTurningStep } from "../../../operations/diagnosis/turning-step.ts";
import type { Story } from "../../../operations/story/story.ts";
import {
  arrivalsOf,
  consequencesOf,
  exchangesOf,
  isNamesake,
} from "../../../operations/story/story-members.ts";
import { type StoryScope, scopeOf } from "../../../operations/story/story-scope.ts";
import { maskLastLookup } from "../../../ports/last-lookup.ts";
import { type PendingState, pendingTimesOf } from "../../../ports/pending-calls.ts";
import type { PastCall } from "../../../ports/records.ts";
import type { EffectCall } from "../../../ports/step-commit.ts";
import { childSagasOf } from "../../../sagas/chart-children.ts";
import { hasCompensatedWait, sagaModelOf } from "../../../sagas/saga-model.ts";
import {
  hasAcceptedCancellation,
  isUndoneAfterCompletion,
  overdueReasonOf,
} from "../../../sagas/saga-state.ts";
import { readStandings } from "../dead-letters/read-standings.ts";
import { listImportedServices } from "../documents/list-services.ts";
import { type ChartVersion, readCharts } from "../instances/read-charts.ts";
import { type PastCallRow, toPastCall } from "../operations/find-past.ts";
import { readDisplayRedaction } from "../projects/read-redaction.ts";
import { listReceivers, listUnnamedSenders } from "../projects/receivers.ts";
import { type StoredRetry, toRetry } from "../retries/stored-retry.ts";
import type { Sql } from "../sql.ts";
import { readChildren } from "./read-children.ts";
import { withEndReasons } from "./read-end-reasons.ts";
import { type FailedRow, readLetterOwners, withSagaFacts } from "./read-saga-facts.ts";
import { readUndoReading } from "./read-undo-reading.ts";
import { READ_SUBJECT } from "./subject-statement.ts";

/** The most unused events that one diagnosis checks for being repeats. Each check costs two queries. */
const COMPARED_EVENTS_MAX = 10;

/** The type of `Facts` after a JSON round trip. */
type Stored<Facts> = {
  readonly [Key in keyof Facts]: Facts[Key] extends Date
    ? string
    : undefined extends Facts[Key]
      ? Exclude<Facts[Key], undefined> | null
      : Facts[Key];
};
type WithErrors<Facts> = Stored<Omit<Facts, "error">> & { readonly errors: unknown };

interface Row extends Pick<SubjectFacts, "events" | "observers"> {
  readonly instances: readonly (Stored<
    Omit<
      InstanceFacts,
      | "chart"
      | "version"
      | "calls"
      | "retries"
      | "isCancelling"
      | "isUndone"
      | "wakeAt"
      | "round"
      | "endedBy"
      | "turnedBy"
      | "endReason"
      | "failure"
      | "cancellation"
      | "isChild"
      | "ledger"
      | "reading"
      | "undoReading"
      | "lastLookups"
      | "effects"
    >
  > & {
    readonly lastSteps: readonly (RecordedCause & { readonly states: readonly string[] })[];
    readonly chartId: number;
    readonly snapshot: unknown;
    readonly retries: readonly StoredRetry[] | null;
    readonly failed: FailedRow | null;
    readonly needsLedger: boolean;
    readonly calls: readonly (WithErrors<Omit<CallFacts, "pending" | "lastLookup">> & {
      readonly pending: PendingState | null;
      readonly call: unknown;
      readonly deaths: number;
    })[];
  })[];
  readonly letters: readonly (WithErrors<
    Omit<LetterFacts, keyof LetterDetails | "rejectedBy" | "deadCall" | "earlierEvents">
  > & {
    readonly dead: (PastCallRow & { readonly wholeCall: EffectCall }) | null;
    readonly failedConsumer: string | null;
    readonly title: string;
    readonly workKey: string;
    readonly occurrences: number;
  })[];
  readonly deliveries: readonly WithErrors<DeliveryFacts>[];
  readonly routes: readonly (Omit<RouteFacts, "event"> & { readonly event: string | null })[];
  readonly machines: readonly (Stored<Omit<MachineFacts, "chart">> & {
    readonly chartId: number;
  })[];
  readonly versions: readonly ChartVersion[];
}

/** Read what a diagnosis needs, with error texts masked. */
export async function readSubjectFacts(
  sql: Sql,
  subject: string,
  story: Story,
): Promise<Omit<SubjectFacts, "isPartial">> {
  const scope = scopeOf(story);
  const own = await readRow(sql, subject, scope, []);
  const whole = new Set([subject, ...scope.mainSubjects]);
  const children = (await hasChildren(sql, own)) ? await readChildren(sql, [...whole]) : [];
  const row = children.length === 0 ? own : await readRow(sql, subject, scope, children);
  const redaction = await readDisplayRedaction(sql);
  const versions = await readCharts(sql, row.versions);
  const chartOf = ({
    machineId,
    subject,
  }: Pick<Row["letters"][number], "machineId" | "subject">) => {
    const own = row.instances.find((one) => one.machineId === machineId && one.subject === subject);
    return own && versions.get(own.chartId)?.chart;
  };
  const isByChance = (at: Position): boolean => {
    const parent = children.find(({ child }) => isAt(child)(at))?.parent;
    return parent === undefined ? isNamesake(story, at) : isByChance(parent);
  };
  for (const { child } of children) if (!isByChance(child)) whole.add(child.subject);
  const letterIds = new Set([
    ...scope.letterIds,
    ...row.letters
      .filter(
        ({ subject, consumer }) =>
          whole.has(subject) && !isNamesake(story, { machineId: consumer, subject }),
      )
      .map(({ id }) => id),
  ]);
  const services = await listImportedServices(sql);
  const receivers = row.letters.some((one) => one.failedConsumer) ? await listReceivers(sql) : [];
  const names = [...row.observers, ...receivers, ...services].map(({ name }) => name);
  const allLetters = row.letters.map(
    ({ errors, title, workKey, occurrences, failedConsumer, dead, ...letter }) => ({
      ...letter,
      deadCall: deadCallOf(dead, redaction.of(letter.machineId ?? undefined)),
      rejectedBy: findRejectedBy(letter.consumer, failedConsumer, names),
      ...letterDetailsOf(
        { errors, title, workKey, occurrences, reason: letter.reason },
        chartOf(letter),
        redaction.of(letter.machineId ?? undefined),
      ),
      machineId: letter.machineId ?? undefined,
      effectId: letter.effectId ?? undefined,
      revision: letter.revision ?? undefined,
      reason: letter.reason ?? undefined,
      isOvertaken: letter.isOvertaken || undefined,
      isRetrying: letter.isRetrying || undefined,
      lastSeenAt: new Date(letter.lastSeenAt),
    }),
  );
  // A shared instance's failed call stops every story, but an event that it could not handle may concern only one.
  const isRelevant = ({ id, source }: LetterFacts): boolean =>
    letterIds.has(id) || source !== "envelope";
  const routes = row.routes.map((one) => ({
    ...one,
    event: one.event ?? defaultEventName(one.type),
  }));
  const mayBeCompensated = (letter: LetterFacts): boolean => {
    const chart = chartOf({ machineId: letter.machineId ?? null, subject: letter.subject });
    const saga = chart && sagaModelOf(chart);
    return saga !== undefined && hasCompensatedWait(saga, chartEventOf(letter, routes));
  };
  const relevant = allLetters.filter(isRelevant);
  const unused = relevant.filter(({ reason }) => reason === "unused_event");
  const compared = [...relevant.filter(mayBeCompensated), ...unused.slice(0, COMPARED_EVENTS_MAX)];
  const standings = await readStandings(sql, [...new Set(compared.map(({ id }) => id))]);
  const letters = relevant.map((one) => ({
    ...one,
    earlierEvents: standings.get(one.id)?.earlierEvents,
  }));
  const isSaga = (at: Position): boolean => {
    const chart = chartOf(at);
    return chart !== undefined && sagaModelOf(chart) !== undefined;
  };
  const parents = new Map(children.map(({ child, parent }) => [child.subject, parent.subject]));
  const isWithin = (inner: string | undefined, outer: string): boolean =>
    inner !== undefined && (inner === outer || isWithin(parents.get(inner), outer));
  const plain = row.instances.flatMap(({ chartId, failed, needsLedger: _own, ...stored }) => {
    const version = versions.get(chartId);
    if (version === undefined) return [];
    const instance = toInstanceFacts(stored, version, redaction.of(stored.machineId));
    const endReason = sagaModelOf(version.chart) && overdueReasonOf(failed?.snapshot);
    const isUndone =
      sagaModelOf(version.chart) && isUndoneAfterCompletion(failed?.snapshot ?? stored.snapshot);
    return { failed, instance: { ...instance, endReason, ...(isUndone && { isUndone }) } };
  });
  const facts = {
    subject,
    story: {
      subject: story.subject,
      subjects: scope.mainSubjects,
      letterIds,
      namesakes: story.namesakes,
      coincident: story.coincident,
      shared: story.instances.filter(({ relation }) => relation === "shared"),
      arrivals: arrivalsOf(story),
      exchanges: exchangesOf(story),
      consequences: consequencesOf(story, subject),
    },
    instances: plain.map(({ instance }) => instance),
    children,
    letters,
    sharedLetters: allLetters.filter((letter) => !isRelevant(letter)),
    events: row.events,
    observers: row.observers,
    unnamedSenders: await listUnnamedSenders(sql, { observers: row.observers, services }),
    services,
    routes,
    machines: row.machines.flatMap(({ chartId, topic, keys, ...machine }) => {
      const chart = versions.get(chartId)?.chart;
      return chart === undefined
        ? []
        : { ...machine, chart, topic: topic ?? undefined, ...(keys && { keys }) };
    }),
    deliveries: row.deliveries.map(({ errors, type, ...delivery }) => ({
      ...delivery,
      type: type ?? undefined,
      waitingTimer: delivery.waitingTimer ?? undefined,
      keptUntil: delivery.keptUntil ? new Date(delivery.keptUntil).toISOString() : undefined,
      error: thrownText(errors, redaction.of(delivery.machineId)),
    })),
  };
  const leading = letters.filter((letter) => roleOf(facts, letter) === "lead");
  const instances: InstanceFacts[] = [];
  for (const { instance, failed } of plain) {
    const parent = children.find(({ child }) => isAt(child)(instance))?.parent;
    const isOwn =
      instance.subject === subject ||
      (parent === undefined &&
        (instance.subject !== story.startedBy || story.subjects.has(instance.subject)));
    const isInvoked = parent !== undefined && !isSaga(parent);
    const family = leading.filter((letter) => isWithin(letter.subject, instance.subject));
    const needsLedger = row.instances.some(
      (one) => one.needsLedger && isWithin(one.subject, instance.subject),
    );
    const shown = { letters: family, isOwn, isInvoked, needsLedger };
    const read = await withSagaFacts(sql, shown, instance, failed, redaction);
    const undoReading = read.subject === subject ? await readUndoReading(sql, read) : undefined;
    instances.push(undoReading ? { ...read, undoReading } : read);
  }
  // Only a ledger distinguishes a late payment from a repeat, for which the steps of a completed saga are not listed.
  const causes = leading.filter((letter) => roleOf({ ...facts, instances }, letter) === "lead");
  const isUntroubled = ({ phase, subject }: InstanceFacts): boolean =>
    phase === "completed" &&
    leading.some((letter) => isWithin(letter.subject, subject)) &&
    !causes.some((letter) => isWithin(letter.subject, subject));
  const listed = instances.map((one) => (isUntroubled(one) ? { ...one, effects: undefined } : one));
  return {
    ...facts,
    instances: await withEndReasons(sql, listed, subject, redaction.shared),
    letterOwners: await readLetterOwners(sql, instances),
  };
}

function deadCallOf(
  dead: Row["letters"][number]["dead"],
  redactor: Redactor,
): PastCall | undefined {
  if (dead === null) return undefined;
  const { wholeCall, ...row } = dead;
  if (!sendsKey(wholeCall)) return undefined;
  const call = toPastCall(row);
  return { ...call, errors: call.errors.map((error) => maskError(error, redactor)) };
}

async function readRow(
  sql: Sql,
  subject: string,
  scope: StoryScope,
  children: readonly ChildFacts[],
): Promise<Row> {
  const others = [...scope.instances, ...children.map(({ child }) => child)];
  const [row] = await sql.query<Row>("read subject", READ_SUBJECT, [
    subject,
    others.map((one) => one.machineId),
    others.map((one) => one.subject),
    scope.subjects,
    scope.mainSubjects,
    scope.letterIds,
    scope.startedBy ?? null,
  ]);
  if (row === undefined) throw new Error("the subject was not read"); // unreachable: a SELECT without FROM always returns a row
  return row;
}

async function hasChildren(sql: Sql, { instances, versions }: Row): Promise<boolean> {
  const charts = await readCharts(sql, versions);
  return instances.some(({ chartId, calls }) => {
    const chart = charts.get(chartId)?.chart;
    return calls.some(({ child }) => child) || (chart && childSagasOf(chart).length > 0);
  });
}

function toInstanceFacts(
  {
    snapshot,
    lastSteps,
    ...instance
  }: Omit<Row["instances"][number], "chartId" | "failed" | "needsLedger">,
  version: Pick<InstanceFacts, "version" | "chart">,
  redactor: Redactor,
): InstanceFacts {
  const last = lastSteps.findLast(({ revision }) => revision === instance.revision);
  const isMachine = last !== undefined && sagaModelOf(version.chart) === undefined;
  return {
    ...instance,
    ...version,
    startedAt: new Date(instance.startedAt),
    updatedAt: new Date(instance.updatedAt),
    hasHeldTimer: instance.hasHeldTimer || undefined,
    timerDueAt: instance.timerDueAt ? new Date(instance.timerDueAt) : undefined,
    cancelAt: instance.cancelAt ? new Date(instance.cancelAt) : undefined,
    wakeAt: declaredWakeTime(version.chart, instance.states, snapshot),
    round: currentRoundOf({ ...instance, ...version }, snapshot, redactor),
    consumed: instance.consumed ?? undefined,
    tolerated: instance.tolerated ?? undefined,
    endedBy: last && { kind: last.kind, event: last.event },
    turnedBy: isMachine ? findTurningStep(version.chart, lastSteps) : undefined,
    heldBecause: instance.heldBecause ?? undefined,
    isCancelling: (sagaModelOf(version.chart) && hasAcceptedCancellation(snapshot)) || undefined,
    retries: instance.retries?.map((one) => ({
      ...toRetry(one, redactor),
      isUnmarkedRefusal: one.error?.isUnmarkedRefusal,
    })),
    calls: instance.calls.map(({ errors, deaths, call, ...rest }) => ({
      ...rest,
      isInDoubt: isInDoubt(errors, deaths) || undefined,
      isUnmarkedRefusal: lastOf(errors)?.isUnmarkedRefusal,
      isUnsent: rest.isUnsent || undefined,
      ref: rest.ref ?? undefined,
      causeId: rest.causeId ?? undefined,
      child: rest.child ?? undefined,
      waiting: rest.waiting ?? undefined,
      pending: rest.pending ? pendingTimesOf(rest.pending) : undefined,
      lastLookup: maskLastLookup(rest.pending?.lastLookup, (text) =>
        redactor.redactErrorText(text, call),
      ),
      childStop: rest.childStop ?? undefined,
      items: rest.items ?? undefined,
      error: lastErrorText(errors, redactor, call),
    })),
  };
}
