// An alert stands for one place or, during a wide outage, for all places beyond the first few.
import type { AlertRule, Announced, OpenAlert, PlaceTrace } from "./alert-rule.ts";
import { WORKERS_PLACE } from "./engine-problems.ts";
import { HARM_WORDS } from "./harm-words.ts";
import { HARMS, type Harm, isAbove, type Severity } from "./incident-facts.ts";
import { describePlaces, type Place, placesOf } from "./incident-places.ts";
import type { IncidentReading } from "./incident-reading.ts";
import { hasNewOutage, mayFlap, OUTAGE_MS, peakOf, REPEAT_MS, traceAll } from "./place-traces.ts";
import { type AlertChange, planLateChannels, planRecovery } from "./plan-alerts.ts";

/** How many places of an outage get their own alerts. */
const OWN_ALERTS_MAX = 3;
/** The shared alert reports further places this often, unless they are critical or raise its severity. */
const JOIN_MS = 60_000;
const GROWTH_FACTOR = 10;

/** An open alert, and the current places that it stands for. */
interface Cover {
  readonly alert: OpenAlert;
  readonly known: Required<Announced>;
  readonly peak: Severity;
  readonly places: Place[];
}

/** The changes to the open alerts of one enabled rule with the signal `incident`. */
export function planIncidentAlerts(
  rule: AlertRule,
  readings: readonly IncidentReading[],
  open: readonly OpenAlert[],
  nowMs: number,
): readonly AlertChange[] {
  const places = placesOf(
    readings.filter(
      ({ owners }) => rule.machineId === undefined || owners.includes(rule.machineId),
    ),
  );
  const covers = open
    .map(coverOf)
    .sort(
      (one, other) => Number(isAbove(other.peak, one.peak)) - Number(isAbove(one.peak, other.peak)),
    );
  const fresh: Place[] = [];
  for (const place of places) {
    const cover = covers.find((one) => standsFor(one, place));
    const isExempt = place.severity === "critical" || place.name === WORKERS_PLACE;
    if (cover) cover.places.push(place);
    else if (place.size >= rule.threshold || isExempt) fresh.push(place);
  }
  const raised = raise(rule, fresh, covers, nowMs);
  const changed = covers.flatMap((cover) => {
    const { alert, known, peak } = cover;
    const isOpenAt = (place: Place): boolean => peak === "warning" || place.severity !== "warning";
    if (cover.places.some(isOpenAt)) {
      const served = servedBy(rule, cover.places);
      return [...updateOf(cover, served, nowMs), ...planLateChannels(alert, served)];
    }
    // Release 0.8 opened several alerts for one place. All stay open with it.
    if (places.some((place) => standsFor(cover, place) && isOpenAt(place))) return [];
    // Warnings that are left get an alert of their own afterwards, so that this one is resolved at the pager.
    const isFlapping = alert.isCrashLoop || known.rows.some(({ harms }) => harms.some(mayFlap));
    const hasOutage = cover.places.some(({ rows }) => rows.some(({ isOutage }) => isOutage));
    return planRecovery(alert, rule, isFlapping || hasOutage ? OUTAGE_MS : undefined);
  });
  return [...raised, ...changed];
}

function coverOf(alert: OpenAlert): Cover {
  const { atMs = 0 } = alert.announced ?? {};
  const blank = { harms: [], atMs, count: 0, rows: [], pagedAtMs: atMs, isShared: false };
  const known = { ...blank, ...alert.announced };
  return { alert, known, peak: peakOf(known.rows), places: [] };
}

function standsFor({ alert, known }: Cover, { name, rows }: Place): boolean {
  return (
    known.rows.some(({ place }) => place === name) || rows.map(subjectOf).includes(alert.subject)
  );
}

/** An alert's subject names the row that opened it. */
function subjectOf({ facts }: IncidentReading): string {
  return `${facts.saga}/${facts.id}`;
}

/** Open alerts for new places, or add them to the outage's shared alert. A missing worker is not part of an outage. */
function raise(
  rule: AlertRule,
  fresh: readonly Place[],
  covers: readonly Cover[],
  nowMs: number,
): AlertChange[] {
  const open = (group: readonly Place[], isShared = false): AlertChange[] => {
    const [first] = group;
    if (first === undefined) return [];
    const announced = { ...announce(group, [], nowMs), pagedAtMs: nowMs, isShared };
    const content = { ...describePlaces(first, group), announced };
    return [
      { kind: "raise", rule: servedBy(rule, group), subject: subjectOf(first.lead), ...content },
    ];
  };
  const recent = covers.filter(
    ({ known }) => nowMs - known.atMs < OUTAGE_MS && known.rows[0]?.place !== WORKERS_PLACE,
  );
  const free = OWN_ALERTS_MAX - recent.filter(({ known }) => !known.isShared).length;
  const capped = fresh.filter(({ name }) => name !== WORKERS_PLACE);
  const urgent = capped.filter(({ severity }) => severity !== "warning");
  const fitting = [capped, urgent].find(({ length }) => length <= free) ?? [];
  const rest = capped.filter((place) => !fitting.includes(place));
  const own = fresh.flatMap((place) => (rest.includes(place) ? [] : open([place])));
  const shared = recent.find(({ known }) => known.isShared);
  if (shared === undefined) return [...own, ...open(rest, true)];
  const isDue = ({ severity }: Place): boolean =>
    severity === "critical" ||
    isAbove(severity, shared.peak) ||
    nowMs - shared.known.atMs >= JOIN_MS;
  if (rest.some(isDue)) shared.places.push(...rest);
  return own;
}

function updateOf(cover: Cover, rule: AlertRule, nowMs: number): readonly AlertChange[] {
  const { alert, known } = cover;
  const places = placesOf(cover.places.flatMap(({ rows }) => rows));
  const [worst] = places;
  if (worst === undefined) return [];
  const outage = places.find((place) =>
    hasNewOutage(
      place,
      known.rows.find((trace) => trace.place === place.name),
      nowMs,
    ),
  );
  const isWorse = isAbove(worst.severity, cover.peak);
  const isPage = isWorse || (outage !== undefined && nowMs - known.pagedAtMs >= OUTAGE_MS);
  const news = isWorse ? worst : (outage ?? findRepeat(cover, places, worst, nowMs));
  // A repeat leads with the worst place, so that the alert does not seem to have improved.
  const first = news && (isPage || news.severity === worst.severity) ? news : worst;
  const content = describePlaces(first, [...new Set([news ?? worst, ...places])]);
  const update = { kind: "update", id: alert.id, ...content } as const;
  const current = announce(places, known.rows, nowMs);
  if (news) {
    const announced = { ...known, ...current, pagedAtMs: isPage ? nowMs : known.pagedAtMs };
    return [{ ...update, announced, notifies: rule, isPage }];
  }
  const isSameHarm = worst.harms[0] === known.harms[0];
  const announced = {
    ...known,
    // A harm that comes and goes during an outage is reported once.
    harms: nowMs - known.atMs < OUTAGE_MS ? known.harms : current.harms,
    count: isSameHarm ? Math.min(known.count, current.count) : current.count,
    rows: current.rows,
  };
  const isSame =
    JSON.stringify([announced, content.incident, content.value]) ===
    JSON.stringify([known, alert.incident, alert.value]);
  return isSame && alert.silentMs === undefined ? [] : [{ ...update, announced }];
}

/** The place with news that needs no page: it has joined, has a worse or another critical harm, or has grown. */
function findRepeat(
  { alert, known }: Cover,
  places: readonly Place[],
  worst: Place,
  nowMs: number,
): Place | undefined {
  const changed = places.find(({ name, harms }) => {
    const traces = known.rows.filter(({ place }) => place === name);
    const isKnown = (harm: Harm): boolean =>
      alert.silentMs === undefined && traces.some((trace) => trace.harms.includes(harm));
    return traces.length === 0 || harms.some((harm) => isCritical(harm) && !isKnown(harm));
  });
  const { harm } = worst.lead.facts;
  if (changed) return changed;
  if (known.harms.every((old) => HARMS.indexOf(harm) < HARMS.indexOf(old))) return worst;
  const sinceMs = nowMs - known.atMs;
  if (sinceMs < OUTAGE_MS || harm !== known.harms[0]) return undefined;
  const countMin =
    isCritical(harm) && sinceMs >= REPEAT_MS ? known.count + 1 : known.count * GROWTH_FACTOR;
  return countOf(places, harm) >= countMin ? worst : undefined;
}

/** What the channels know once they are notified of these places. */
function announce(
  places: readonly Place[],
  before: readonly PlaceTrace[],
  nowMs: number,
): Required<Pick<Announced, "harms" | "atMs" | "count" | "rows">> {
  const harms = HARMS.filter((harm) => places.some((place) => place.harms[0] === harm));
  const rows = traceAll(places, before, nowMs);
  return { harms, atMs: nowMs, count: harms[0] ? countOf(places, harms[0]) : 0, rows };
}

/** The rule without the channels that older rules notify of all of these places. */
function servedBy(rule: AlertRule, places: readonly Place[]): AlertRule {
  const rows = places.flatMap((place) => place.rows);
  const isServed = (channel: string): boolean =>
    rows.every(({ servedChannels }) => servedChannels?.includes(channel));
  return { ...rule, channels: rule.channels.filter((channel) => !isServed(channel)) };
}

function countOf(places: readonly Place[], harm: Harm): number {
  return places.reduce((total, { counts }) => total + (counts[harm] ?? 0), 0);
}

function isCritical(harm: Harm): boolean {
  return HARM_WORDS[harm].severity === "critical";
}
