import type { Chart } from "../../../charts/chart.ts";
import { parseChart } from "../../../charts/parse-chart.ts";
import { errorChainText } from "../../../dead-letters/error-chain.ts";
import { defaultEventName } from "../../../envelope/event-names.ts";
import type { Redactor } from "../../../kernel/redaction/redactor.ts";
import { graphOf } from "../../../operations/diagnosis/awaited-events.ts";
import { hasAcceptedCancellation } from "../../../operations/diagnosis/cancellation.ts";
import { declaredWakeTime } from "../../../operations/diagnosis/saga-waits.ts";
import type {
  CallFacts,
  DeliveryFacts,
  InstanceFacts,
  LetterFacts,
  MachineFacts,
  RouteFacts,
  SubjectFacts,
} from "../../../operations/diagnosis/subject-facts.ts";
import { readDisplayRedaction } from "../projects/read-redaction.ts";
import type { Sql } from "../sql.ts";
import { type FailedInstance, readFailureFacts } from "./read-failure-facts.ts";
import { READ_SUBJECT } from "./subject-statement.ts";

const CHARTS_MAX = 2_000;
const READ_CHARTS =
  "SELECT machine_id || ' ' || content_hash AS hash, chart FROM sagascope.machine_version WHERE id = ANY ($1)";

/** A cache of parsed charts, keyed by machine and content hash because chart ids differ between databases. */
const chartsByKey = new Map<string, Chart>();

/** The type of `Facts` after a JSON round trip. */
type Stored<Facts> = {
  readonly [Key in keyof Facts]: Facts[Key] extends Date
    ? string
    : undefined extends Facts[Key]
      ? Exclude<Facts[Key], undefined> | null
      : Facts[Key];
};
type WithErrors<Facts> = Stored<Omit<Facts, "error">> & { readonly errors: unknown };

interface Version {
  readonly id: number;
  readonly version: string;
  readonly hash: string;
}

interface Row extends Pick<SubjectFacts, "events" | "observers"> {
  readonly instances: readonly (Stored<
    Omit<
      InstanceFacts,
      "chart" | "version" | "calls" | "isCancelling" | "wakeAt" | "failure" | "cancellation"
    >
  > & {
    readonly chartId: number;
    readonly snapshot: unknown;
    readonly failed: Pick<FailedInstance, "snapshot" | "calls" | "requestLetters"> | null;
    readonly calls: readonly (WithErrors<CallFacts> & { readonly call: unknown })[];
  })[];
  readonly letters: readonly (WithErrors<LetterFacts> & { readonly title: string })[];
  readonly deliveries: readonly WithErrors<DeliveryFacts>[];
  readonly routes: readonly (Omit<RouteFacts, "event"> & { readonly event: string | null })[];
  readonly machines: readonly (Stored<Omit<MachineFacts, "chart">> & {
    readonly chartId: number;
  })[];
  readonly versions: readonly Version[];
}

/** Read what a diagnosis needs, with error texts masked. */
export async function readSubjectFacts(
  sql: Sql,
  subject: string,
): Promise<Omit<SubjectFacts, "isPartial">> {
  const [row] = await sql.query<Row>("read subject", READ_SUBJECT, [subject]);
  if (row === undefined) throw new Error("the subject was not read"); // unreachable: a SELECT without FROM always returns a row
  const redaction = await readDisplayRedaction(sql);
  const versions = await withCharts(sql, row.versions);
  const failures = await Promise.all(
    row.instances.map(({ failed, ...instance }) => {
      const chart = versions.get(instance.chartId)?.chart;
      if (failed === null || chart === undefined) return undefined;
      const redactor = redaction.of(instance.machineId);
      return readFailureFacts(sql, { ...instance, ...failed, chart }, redactor);
    }),
  );
  return {
    subject,
    events: row.events,
    observers: row.observers,
    routes: row.routes.map((one) => ({ ...one, event: one.event ?? defaultEventName(one.type) })),
    machines: row.machines.flatMap(({ chartId, topic, ...machine }) => {
      const chart = versions.get(chartId)?.chart;
      return chart === undefined ? [] : { ...machine, chart, topic: topic ?? undefined };
    }),
    instances: row.instances.flatMap(({ chartId, snapshot, failed: _failed, ...instance }, at) => {
      const version = versions.get(chartId);
      if (version === undefined) return [];
      const isCancelled = instance.status === "cancelled";
      return {
        ...instance,
        ...version,
        failure: isCancelled ? undefined : failures[at],
        cancellation: isCancelled ? failures[at] : undefined,
        startedAt: new Date(instance.startedAt),
        updatedAt: new Date(instance.updatedAt),
        timerDueAt: instance.timerDueAt ? new Date(instance.timerDueAt) : undefined,
        wakeAt: declaredWakeTime(instance.states, snapshot),
        consumed: instance.consumed ?? undefined,
        heldBecause: instance.heldBecause ?? undefined,
        isCancelling: hasAcceptedCancellation(graphOf(version.chart), snapshot) || undefined,
        calls: instance.calls.map(({ errors, call, ...rest }) => ({
          ...rest,
          waiting: rest.waiting ?? undefined,
          items: rest.items ?? undefined,
          error: lastError(errors, redaction.of(instance.machineId), call),
        })),
      };
    }),
    letters: row.letters.map(({ errors, title, ...letter }) => ({
      ...letter,
      machineId: letter.machineId ?? undefined,
      effectId: letter.effectId ?? undefined,
      revision: letter.revision ?? undefined,
      reason: letter.reason ?? undefined,
      lastSeenAt: new Date(letter.lastSeenAt),
      error: lastError(errors, redaction.of(letter.machineId ?? undefined)) ?? title,
    })),
    deliveries: row.deliveries.map(({ errors, type, ...delivery }) => ({
      ...delivery,
      type: type ?? undefined,
      waitingTimer: delivery.waitingTimer ?? undefined,
      error: lastError(errors, redaction.of(delivery.machineId)),
    })),
  };
}

/**
 * The last error of a list, as masked text.
 *
 * @param context - values under its secret keys are masked in the message too
 */
function lastError(errors: unknown, redactor: Redactor, context?: unknown): string | undefined {
  const last: { name?: unknown; message?: unknown } | undefined = Array.isArray(errors)
    ? errors.at(-1)
    : undefined;
  if (!last) return undefined;
  return errorChainText(last, (text) => redactor.redactErrorText(text, context));
}

async function withCharts(sql: Sql, versions: readonly Version[]) {
  const charts = new Map(versions.map(({ hash }) => [hash, chartsByKey.get(hash)]));
  const missing = versions.filter(({ hash }) => !charts.get(hash)).map(({ id }) => id);
  if (missing.length > 0) {
    const rows = await sql.query<{ hash: string; chart: unknown }>("read charts", READ_CHARTS, [
      missing,
    ]);
    if (chartsByKey.size > CHARTS_MAX) chartsByKey.clear();
    for (const { hash, chart } of rows) {
      const parsed = parseChart(chart);
      charts.set(hash, parsed);
      chartsByKey.set(hash, parsed);
    }
  }
  return new Map(
    versions.flatMap(({ id, version, hash }) => {
      const chart = charts.get(hash);
      return chart === undefined ? [] : [[id, { version, chart }] as const];
    }),
  );
}
