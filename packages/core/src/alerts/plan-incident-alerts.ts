// An alert stands for one row of the incident list or, during an outage, for several rows with the same harm.
import { groupBy } from "../kernel/group-by.ts";
import { plural } from "../kernel/plural.ts";
import type { AlertRule, Announced, OpenAlert } from "./alert-rule.ts";
import { HARMS, type Harm } from "./incident-facts.ts";
import { HARM_WORDS, type IncidentTrace, type IncidentReading as Row } from "./incident-reading.ts";
import {
  type AlertChange,
  type AlertContent,
  planLateChannels,
  planRecovery,
} from "./plan-alerts.ts";

/** Notifications that are less than this apart belong to one outage. */
const OUTAGE_MS = 15 * 60_000;
/** The most alerts of one harm in an outage, before incidents share an alert per step, and before steps share one. */
const ALERTS_MAX = { perIncident: 3, perPlace: 5 };
/** Each alert beyond those waits this much longer than the last, unless it is critical. */
const BACKOFF_STEP_MS = 30_000;
const GROWTH_FACTOR = 10;
/** After this long, more of the same harm is reported again: if it is critical, or if it had stopped. */
const REPEAT_MS = 3_600_000;
const NAMED_PLACES_MAX = 5;

/** An open alert, and the current rows that it stands for. */
interface Cover {
  readonly alert: OpenAlert;
  readonly known: Required<Announced>;
  readonly rows: Row[];
}

/** The changes to the open alerts of one enabled rule with the signal `incident`. */
export function planIncidentAlerts(
  rule: AlertRule,
  readings: readonly Row[],
  open: readonly OpenAlert[],
  nowMs: number,
): readonly AlertChange[] {
  const rows = readings.filter(
    ({ owners }) => rule.machineId === undefined || owners.includes(rule.machineId),
  );
  const covers = open.map(
    (alert): Cover => ({
      alert,
      known: { harms: [], atMs: 0, count: 0, rows: [], ...alert.announced },
      rows: [],
    }),
  );
  const fresh: Row[] = [];
  for (const row of rows) {
    const cover =
      covers.find(({ known }) => known.rows.some(({ id }) => id === row.trace.id)) ??
      covers.find(({ alert }) => alert.subject === subjectOf(row)) ??
      covers.find((one) => isContinuedBy(one, row, rows));
    if (cover) cover.rows.push(row);
    else if (row.size >= rule.threshold || isCritical(row.facts.harm)) fresh.push(row);
  }
  const raised = [...groupBy(fresh, ({ facts }) => facts.harm)]
    .flatMap(([harm, alike]) => distribute(harm, alike, covers, nowMs))
    .flatMap((group): AlertChange[] =>
      group[0]
        ? [
            {
              kind: "raise",
              rule,
              subject: subjectOf(group[0]),
              ...contentOf(group[0], group, nowMs),
            },
          ]
        : [],
    );
  const changed = covers.flatMap((cover) => {
    if (isRepaired(cover)) return planRecovery(cover.alert, rule);
    if (cover.rows.length > 0)
      return [...updateOf(cover, rule, nowMs), ...planLateChannels(cover.alert, rule)];
    // Its sagas may now be in a row of another alert, so their trouble has not ended.
    return rows.some((row) => isContinuedBy(cover, row, rows))
      ? []
      : planRecovery(cover.alert, rule);
  });
  return [...raised, ...changed];
}

/**
 * Whether only compensated sagas are left of a worse harm. They stay listed for days, and PagerDuty would not page for
 * that harm again while the alert is open. So it ends, and they get an alert of their own.
 */
function isRepaired({ known, rows }: Cover): boolean {
  return (
    rows.length > 0 &&
    known.harms.some((harm) => rankOf(harm) < rankOf("compensated")) &&
    rows.every(({ trace }) => trace.harms.every((harm) => harm === "compensated"))
  );
}

/** Whether a row has taken over members of an alert's rows, as when causes are folded or attempts run out. */
function isContinuedBy({ alert, known }: Cover, { trace }: Row, all: readonly Row[]): boolean {
  if (alert.silentMs !== undefined) return false;
  return known.rows.some((old) => {
    if (old.place !== trace.place) return false;
    if (old.partIds.some((id) => trace.partIds.includes(id))) return true;
    const isAlike = old.harms.some((harm) => trace.harms.includes(harm));
    if (isAlike && old.isFold && (trace.firstAtMs ?? 0) <= (old.lastAtMs ?? 0)) return true;
    if (all.some((row) => row.trace.id === old.id)) return false;
    return (
      (isAlike && trace.isFold) ||
      (old.harms[0] === "retrying" && (trace.lastAtMs ?? 0) >= known.atMs)
    );
  });
}

/** Add new rows of one harm to the alerts of an outage, and return the groups that need a new alert now. */
function distribute(
  harm: Harm,
  fresh: readonly Row[],
  covers: readonly Cover[],
  nowMs: number,
): Row[][] {
  const recent = covers.filter(
    ({ known }) => known.harms.includes(harm) && nowMs - known.atMs < OUTAGE_MS,
  );
  if (recent.length + fresh.length <= ALERTS_MAX.perIncident) return fresh.map((row) => [row]);
  const groups: Row[][] = [];
  for (const [place, group] of groupBy(fresh, ({ trace }) => trace.place)) {
    const cover = recent.find(({ rows }) => rows.some(({ trace }) => trace.place === place));
    if (cover) cover.rows.push(...group);
    else groups.push(group);
  }
  if (recent.length + groups.length <= ALERTS_MAX.perPlace) return groups;
  const waitMs = Math.max(1, recent.length - ALERTS_MAX.perPlace + 1) * BACKOFF_STEP_MS;
  const isDue = recent.every(({ known }) => nowMs - known.atMs >= waitMs);
  return isDue || isCritical(harm) ? [groups.flat()] : [];
}

function updateOf(cover: Cover, rule: AlertRule, nowMs: number): readonly AlertChange[] {
  const { alert, known } = cover;
  const rows = cover.rows.toSorted(
    (one, other) => rankOf(one.facts.harm) - rankOf(other.facts.harm),
  );
  const news = findNews({ ...cover, rows }, nowMs);
  const lead = news ?? rows[0];
  if (lead === undefined) return [];
  const update = { kind: "update", id: alert.id, ...contentOf(lead, rows, nowMs) } as const;
  if (news) return [{ ...update, notifies: rule }];
  const current = update.announced;
  const announced = {
    // A harm that comes and goes during an outage is reported once.
    harms: nowMs - known.atMs < OUTAGE_MS ? known.harms : current.harms,
    atMs: known.atMs,
    count:
      update.incident.harm === alert.incident?.harm
        ? Math.min(known.count, current.count)
        : current.count,
    rows: current.rows,
  };
  const isSame =
    JSON.stringify([announced, update.incident, update.value]) ===
    JSON.stringify([known, alert.incident, alert.value]);
  return isSame && alert.silentMs === undefined ? [] : [{ ...update, announced }];
}

/** The row whose harm has risen since the last notification. `rows` has the worst first. */
function findNews({ alert, known, rows }: Cover, nowMs: number): Row | undefined {
  const byPlace = groupBy(known.rows, ({ place }) => place);
  const tracesAt = (place: string): IncidentTrace[] => byPlace.get(place) ?? [];
  const isKnown = (place: string, harm: Harm): boolean =>
    alert.silentMs === undefined && tracesAt(place).some(({ harms }) => harms.includes(harm));
  const critical = rows.find(({ trace }) =>
    trace.harms.some((harm) => isCritical(harm) && !isKnown(trace.place, harm)),
  );
  const [worst] = rows;
  if (critical || worst === undefined) return critical;
  const { harm } = worst.facts;
  if (known.harms.every((old) => rankOf(harm) < rankOf(old))) return worst;
  const sinceMs = nowMs - known.atMs;
  if (sinceMs < OUTAGE_MS) return undefined;
  const countMin =
    isCritical(harm) && sinceMs >= REPEAT_MS ? known.count + 1 : known.count * GROWTH_FACTOR;
  if (harm === alert.incident?.harm && countWorst(rows) >= countMin) return worst;
  if (sizeOf(rows) <= alert.value) return undefined;
  // A failure after a long pause is a new outage, which a row that was left open must not mute.
  return rows.find(({ trace: { place, lastAtMs = 0 } }) =>
    tracesAt(place).every((old) => lastAtMs - (old.lastAtMs ?? nowMs) >= REPEAT_MS),
  );
}

function contentOf(
  lead: Row,
  rows: readonly Row[],
  nowMs: number,
): Required<AlertContent> & { readonly announced: Required<Announced> } {
  const {
    facts,
    above = [],
    trace: { place },
  } = lead;
  const traces = rows.map(({ trace }) => trace);
  const otherCount = rows.length - 1;
  const otherPlaces = [...new Set(traces.map((trace) => trace.place))].filter(
    (one) => one !== place,
  );
  const named = otherPlaces.slice(0, NAMED_PLACES_MAX).join(", ");
  const others =
    otherCount > 0
      ? ` (and ${plural(otherCount, "more incident")}${named && `, including ${named}`})`
      : "";
  return {
    value: sizeOf(rows),
    summary: `${[...above, place].join(" › ")}: ${facts.impact}: ${facts.cause}${others}`,
    incident: { ...facts, otherCount, otherPlaces },
    announced: {
      harms: HARMS.filter((harm) => traces.some(({ harms }) => harms[0] === harm)),
      atMs: nowMs,
      count: countWorst(rows),
      rows: traces,
    },
  };
}

function sizeOf(rows: readonly Row[]): number {
  return rows.reduce((total, { size }) => total + size, 0);
}

function countWorst(rows: readonly Row[]): number {
  return rows.reduce(
    (total, { facts }) => total + (facts.harm === rows[0]?.facts.harm ? facts.count : 0),
    0,
  );
}

function subjectOf({ facts }: Row): string {
  return `${facts.saga}/${facts.id}`;
}

function rankOf(harm: Harm): number {
  return HARMS.indexOf(harm);
}

function isCritical(harm: Harm): boolean {
  return HARM_WORDS[harm].severity === "critical";
}
