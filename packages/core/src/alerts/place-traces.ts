// What an alert stores of its places, and which changes there are worth a page.
import type { PlaceTrace } from "./alert-rule.ts";
import { WORKERS_PLACE } from "./engine-problems.ts";
import { HARM_WORDS } from "./harm-words.ts";
import type { Harm, Severity } from "./incident-facts.ts";
import type { Place } from "./incident-places.ts";

/** Failures and notifications that are less than this apart belong to one outage. */
export const OUTAGE_MS = 15 * 60_000;
/** After this long, more of the same harm is reported again: if it is critical, or if it had stopped. */
export const REPEAT_MS = 3_600_000;
/** An outage that goes on is recorded this often. */
const SEEN_MS = 60_000;

/** The severities that page, highest first. */
const LEVELS = ["critical", "error"] as const;

/** The traces of the current places, and of those that had errors until recently. */
export function traceAll(
  places: readonly Place[],
  before: readonly PlaceTrace[],
  nowMs: number,
): PlaceTrace[] {
  const current = new Map(places.map((place) => [place.name, place]));
  const known = new Map(before.map((trace) => [trace.place, trace]));
  return [...new Set([...current.keys(), ...known.keys()])].flatMap((name) => {
    const place = current.get(name);
    const levels = LEVELS.flatMap((level) => {
      const count = place ? countAt(place, level) : 0;
      const old = levelOf(known.get(name), level, count);
      const isSeen =
        harmsAt(place?.harms, level).some(mayFlap) && nowMs - old.activeAtMs >= SEEN_MS;
      const activeAtMs = count > old.count || isSeen ? nowMs : old.activeAtMs;
      return count > 0 || nowMs - activeAtMs < OUTAGE_MS ? [[level, { count, activeAtMs }]] : [];
    });
    if (place === undefined && levels.length === 0) return [];
    return {
      place: name,
      harms: place?.harms ?? [],
      levels: Object.fromEntries(levels),
    };
  });
}

/** Whether a place has new errors or critical failures, which are its first or follow a quiet period. */
export function hasNewOutage(place: Place, trace: PlaceTrace | undefined, nowMs: number): boolean {
  return LEVELS.some((level) => {
    const count = countAt(place, level);
    const old = levelOf(trace, level, count);
    if (count <= old.count) return false;
    const isTrickle =
      level === "error" && old.count > 0 && !harmsAt(place.harms, level).some(mayFlap);
    return (
      place.name === WORKERS_PLACE || nowMs - old.activeAtMs >= (isTrickle ? REPEAT_MS : OUTAGE_MS)
    );
  });
}

/** The highest severity that the places have, or recently had. */
export function peakOf(traces: readonly PlaceTrace[]): Severity {
  const has = (level: Severity): boolean =>
    traces.some(({ levels, harms }) => levels?.[level] ?? harmsAt(harms, level).length > 0);
  return LEVELS.find(has) ?? "warning";
}

/** Whether a harm comes and goes by itself. A later release may have stored one that this one does not know. */
export function mayFlap(harm: Harm): boolean {
  return HARM_WORDS[harm]?.mayFlap === true;
}

/** @param count - the current one, which is assumed for a trace of release 0.8 */
function levelOf(trace: PlaceTrace | undefined, level: Severity, count: number) {
  if (trace?.levels === undefined && harmsAt(trace?.harms, level).length > 0)
    return { count, activeAtMs: trace?.lastAtMs ?? 0 };
  return trace?.levels?.[level] ?? { count: 0, activeAtMs: -Infinity };
}

function harmsAt(harms: readonly Harm[] | undefined, level: Severity): Harm[] {
  return harms?.filter((harm) => HARM_WORDS[harm]?.severity === level) ?? [];
}

function countAt({ harms, counts }: Place, level: Severity): number {
  return harmsAt(harms, level).reduce((total, harm) => total + (counts[harm] ?? 0), 0);
}
