// The rows of the incident list by place, and what an alert says about them.
import { groupBy } from "../kernel/group-by.ts";
import { plural } from "../kernel/plural.ts";
import { type HarmCounts, harmsOf, impactOf } from "./harm-words.ts";
import { HARMS, type Harm, type Severity } from "./incident-facts.ts";
import type { IncidentReading } from "./incident-reading.ts";
import type { AlertContent } from "./plan-alerts.ts";

const NAMED_CAUSES_MAX = 3;
const NAMED_PLACES_MAX = 5;

/** A machine's step, or a component of the engine, with all of its causes. */
export interface Place {
  readonly name: string;
  /** Worst first. */
  readonly rows: readonly IncidentReading[];
  readonly lead: IncidentReading;
  readonly counts: HarmCounts;
  /** Worst first. */
  readonly harms: readonly Harm[];
  readonly severity: Severity;
  /** Its sagas and messages, whatever their harm. */
  readonly size: number;
}

/** Worst first. */
export function placesOf(readings: readonly IncidentReading[]): Place[] {
  const sorted = readings.toSorted(
    ({ facts: one }, { facts: other }) =>
      HARMS.indexOf(one.harm) - HARMS.indexOf(other.harm) || other.count - one.count,
  );
  return [...groupBy(sorted, ({ place }) => place)].flatMap(([name, rows]) => {
    const [lead] = rows;
    if (lead === undefined) return [];
    const counts = sumCounts(rows);
    const harms = harmsOf(counts);
    const size = harms.reduce((total, harm) => total + (counts[harm] ?? 0), 0);
    return { name, rows, lead, counts, harms, severity: lead.facts.severity, size };
  });
}

/** An alert about `places`, which describes `first` and names the others. */
export function describePlaces(
  first: Place,
  places: readonly Place[],
): Required<Omit<AlertContent, "announced">> {
  const { facts, above = [], isOfEngine } = first.lead;
  const causes = [...new Set(first.rows.map((row) => row.facts.cause))].filter(Boolean);
  const cause = listSome(causes, NAMED_CAUSES_MAX, "; ");
  const { schedule } = first.rows.find((row) => row.schedule) ?? {};
  const ofSagas = impactOf(sumCounts(first.rows.filter((row) => !row.isOfEngine)), schedule);
  const ofEngine = first.rows.flatMap((row) => (row.isOfEngine ? row.facts.impact : []));
  const impact = listSome([ofSagas, ...ofEngine].filter(Boolean), NAMED_CAUSES_MAX, "; ");
  const otherPlaces = places.flatMap((one) => (one === first ? [] : one.name));
  const where = isOfEngine ? "" : [...above, first.name].join(" › ");
  const others =
    otherPlaces.length > 0
      ? ` (and ${plural(otherPlaces.length, "more place")}: ${listSome(otherPlaces, NAMED_PLACES_MAX, ", ")})`
      : "";
  return {
    value: places.reduce((total, { size }) => total + size, 0),
    summary: [where, impact, cause].filter(Boolean).join(": ") + others,
    incident: {
      ...{ ...facts, cause, impact, otherPlaces },
      count: first.counts[facts.harm] ?? 0,
      otherCount: places.flatMap(({ rows }) => rows).length - 1,
    },
  };
}

function sumCounts(rows: readonly IncidentReading[]): HarmCounts {
  return Object.fromEntries(
    HARMS.map((harm) => [harm, rows.reduce((total, { counts }) => total + (counts[harm] ?? 0), 0)]),
  );
}

function listSome(texts: readonly string[], countMax: number, separator: string): string {
  return [...texts.slice(0, countMax), ...(texts.length > countMax ? ["…"] : [])].join(separator);
}
