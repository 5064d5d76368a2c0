import type { ContextChange, JsonValue } from "@sagascope/core";
import type { TakenTransition } from "@sagascope/core/internal";
import {
  deferredEventsOf,
  diffContext,
  isCauseOfStep,
  lifeStart,
  restoreSnapshots,
} from "@sagascope/core/internal";
import { fromPrisma } from "@sagascope/core/postgres";
import type { Prisma, PrismaClient } from "@sagascope/database";
import { readEventRefs } from "../envelopes/event-refs.ts";
import { readRedaction, shownContext } from "../redacted.ts";
import { listPublished, type PublishedView } from "./list-published.ts";
import { getOwnSteps } from "./own-steps.ts";
import { type Tally, tallySteps } from "./tally-steps.ts";

/** One committed step. */
export interface StepView {
  readonly revision: number;
  /** The chart version that the step ran on, which a migration can change. */
  readonly chartId: number;
  readonly at: Date;
  readonly causeKind: string;
  readonly causeId: string;
  /** The type of the envelope that caused the step, if there was one and it is still recorded. */
  readonly causeType: string | undefined;
  /** The reference that selects the causing envelope on the conversation page. */
  readonly causeRef?: string | undefined;
  /** The operator whose command caused the step, while that command is still recorded. */
  readonly actor?: string | undefined;
  readonly event: string;
  readonly transitions: readonly TakenTransition[];
  readonly entered: readonly string[];
  readonly states: readonly string[];
  readonly phase: string;
  readonly workerId: string;
  /** The step's masked context changes; `moreChanges` counts the omitted ones. */
  readonly changes: readonly ContextChange[];
  readonly moreChanges: number;
  /** The number of unchanged top-level context fields. */
  readonly unchanged: number;
  /** Set if the step's event changed nothing, because it was deferred, kept or ignored, or if a kept event expired. */
  readonly withoutEffect?: "deferred" | "kept" | "expired" | "ignored";
  /** The events that the step published; `morePublished` counts the omitted ones. */
  readonly published: readonly PublishedView[];
  readonly morePublished: number;
}

/** The steps of an instance, oldest first. */
export interface HistoryView {
  readonly steps: readonly StepView[];
  /** Whether older steps exist. */
  readonly more: boolean;
  /** A summary of the older steps that are not in `steps`. */
  readonly earlier: Tally | undefined;
}

const STEPS_MAX = 200;
const CHANGES_MAX = 30;

/** An instance's newest steps, or those before a revision, each with its context changes and published events. */
export async function listHistory(
  prisma: PrismaClient,
  machineId: string,
  subject: string,
  before?: number,
): Promise<HistoryView> {
  const own = await getOwnSteps(prisma, { machineId, subject });
  const newestFirst = await prisma.history.findMany({
    where: { ...own, ...(before === undefined ? {} : { revision: { lt: before } }) },
    orderBy: { revision: "desc" },
    take: STEPS_MAX + 1,
  });
  const stored = newestFirst.reverse();
  const rows = await restoreSnapshots(fromPrisma(prisma), { machineId, subject }, stored);
  const shown = rows.length > STEPS_MAX ? rows.slice(1) : rows;
  const more = rows.length > STEPS_MAX;
  const [redaction, published, causes, actors, earlier] = await Promise.all([
    readRedaction(prisma),
    listPublished(prisma, own, { from: shown[0]?.revision ?? 0, to: shown.at(-1)?.revision ?? 0 }),
    findCauses(prisma, shown),
    findActors(prisma, shown),
    more ? tallySteps(prisma, own, shown[0]?.revision ?? 0) : undefined,
  ]);
  const redactor = redaction.of(machineId);
  const contexts = new Map(
    rows.map((row) => [row.revision, shownContext(row.snapshot, redactor).value]),
  );
  const deferred = new Map(
    rows.map((row) => [row.revision, deferredEventsOf(row.snapshot as JsonValue)]),
  );
  const steps = shown.map((row) => {
    const before = contexts.get(row.revision - 1) ?? {};
    const step = toStep(row, before, contexts.get(row.revision) ?? {});
    const isIdle = changesNothing(step) && !published.has(row.revision);
    const withoutEffect =
      waitingChangeOf(step, deferred.get(row.revision - 1), deferred.get(row.revision)) ??
      (isIdle ? ("ignored" as const) : undefined);
    return {
      ...step,
      ...(withoutEffect === undefined ? {} : { withoutEffect }),
      causeType: causes.get(row.revision)?.type,
      causeRef: causes.get(row.revision)?.ref,
      ...(row.causeKind === "command" && { actor: actors.get(row.causeId) }),
      published: published.get(row.revision)?.published ?? [],
      morePublished: published.get(row.revision)?.more ?? 0,
    };
  });
  return { steps, more, earlier };
}

/** Whether a step without transitions deferred an event, kept an early one, or removed a kept one that had expired. */
function waitingChangeOf(
  { transitions, causeKind }: ReturnType<typeof toStep>,
  before: ReturnType<typeof deferredEventsOf> = [],
  after: ReturnType<typeof deferredEventsOf> = [],
): "deferred" | "kept" | "expired" | undefined {
  if (transitions.length > 0 || after.length === before.length) return undefined;
  if (after.length < before.length) return causeKind === "timer" ? "expired" : undefined;
  return after.at(-1)?.kept ? "kept" : "deferred";
}

type HistoryRow = Prisma.HistoryGetPayload<object>;

function toStep(row: HistoryRow, before: JsonValue, after: JsonValue) {
  const changes = diffContext(before, after);
  const touched = new Set(changes.map(({ path }) => /^[^.[]*/.exec(path)?.[0] ?? path));
  const fields = typeof after === "object" && after !== null ? Object.keys(after) : [];
  return {
    revision: row.revision,
    chartId: row.chartId,
    at: row.at,
    causeKind: row.causeKind,
    causeId: row.causeId,
    event: row.event,
    transitions: row.transitions as unknown as readonly TakenTransition[],
    entered: row.entered,
    states: row.states,
    phase: row.phase,
    workerId: row.workerId,
    changes: changes.slice(0, CHANGES_MAX),
    moreChanges: Math.max(0, changes.length - CHANGES_MAX),
    unchanged: fields.filter((field) => !touched.has(field)).length,
  };
}

/**
 * Whether a step's event had no effect. A transition without a target or actions also counts as no effect, because that
 * is XState's way to forbid an event.
 */
function changesNothing({ causeKind, entered, transitions }: ReturnType<typeof toStep>): boolean {
  const isInert = transitions.every(({ to, actions }) => to.length === 0 && actions.length === 0);
  return causeKind === "event" && entered.length === 0 && isInert;
}

/** The operators whose commands caused these steps, by command id. */
async function findActors(
  prisma: PrismaClient,
  rows: readonly HistoryRow[],
): Promise<ReadonlyMap<string, string>> {
  const ids = rows.flatMap(({ causeKind, causeId }) => (causeKind === "command" ? causeId : []));
  if (ids.length === 0) return new Map();
  const commands = await prisma.operatorCommand.findMany({
    where: { id: { in: ids } },
    select: { id: true, actor: true },
  });
  return new Map(commands.map(({ id, actor }) => [id, actor]));
}

const FIND_CAUSES = `
  SELECT h.revision, e.seq, e.id, e.type FROM sagascope.history h
  CROSS JOIN LATERAL (
    SELECT e.seq, e.id, e.type FROM sagascope.event e
    WHERE e.seq = h.cause_seq
    UNION ALL
    (SELECT e.seq, e.id, e.type FROM sagascope.event e WHERE h.cause_seq IS NULL AND ${isCauseOfStep("e", "h")} LIMIT 1)) e
  WHERE h.machine_id = $1 AND h.subject = $2 AND h.revision = ANY($3::int[]) AND h.at >= ${lifeStart("$1", "$2")}`;

/** The events that caused these steps of one instance, by revision. */
async function findCauses(
  prisma: PrismaClient,
  rows: readonly HistoryRow[],
): Promise<ReadonlyMap<number, { readonly type: string; readonly ref: string }>> {
  const steps = rows.filter(({ causeKind }) => causeKind === "event");
  if (steps[0] === undefined) return new Map();
  const events = await prisma.$queryRawUnsafe<
    { revision: number; seq: bigint; id: string; type: string }[]
  >(
    FIND_CAUSES,
    steps[0].machineId,
    steps[0].subject,
    steps.map(({ revision }) => revision),
  );
  const refOf = await readEventRefs(prisma, events);
  return new Map(events.map((event) => [event.revision, { type: event.type, ref: refOf(event) }]));
}
