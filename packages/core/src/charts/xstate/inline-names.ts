import type { Chart } from "../chart.ts";
import { derivedFactsOf } from "./derived-facts.ts";
import {
  compareFingerprints,
  type Fingerprint,
  type Fingerprints,
  fingerprintOf,
  keysFingerprintOf,
} from "./fingerprint.ts";
import { type LoadedMachine, machinesOf, qualified } from "./loaded-machine.ts";
import { mapReferences } from "./map-references.ts";

/** A name that a minifier may have chosen. */
const SHORT_NAME = /^(?:bound )?[\w$]{1,3}$/;
const SEPARATOR = /([(),] ?)/;
const BUILTIN = /^(?:assign|raise|sendTo|enqueueActions|log|emit|cancel|spawnChild|stopChild)$/;

/** An inline function whose name in a stored chart differs from its name in this build. */
interface Rename {
  readonly place: string;
  readonly from: string;
  readonly to: string;
}

/** The key under which {@link fingerprintsOf} stores a machine's context function. */
const CONTEXT = "context";

/** The fingerprints that are stored with a chart, to recognise its inline functions in another build. */
export function fingerprintsOf(tree: LoadedMachine): Fingerprints {
  const entries = machinesOf(tree).flatMap(({ name, inline, actors, original }) => [
    ...[...inline].map(([place, functions]) => [
      qualified(name, place),
      functions.map(({ run }) => fingerprintOf(run)),
    ]),
    ...[...actors.values()]
      .filter(({ isInline, logic }) => isInline && typeof logic.config === "function")
      .map((actor) => [actor.name, [fingerprintOf(actor.logic.config)]]),
    ...(typeof original.config.context === "function"
      ? [[qualified(name, CONTEXT), [keysFingerprintOf(original.config.context)]]]
      : []),
  ]);
  return Object.fromEntries(entries);
}

/** Whether the context function of `machine` writes a key that is missing from its stored fingerprint. */
export function hasNewContextKey(
  tree: LoadedMachine,
  machine: string,
  stored: Fingerprints,
): boolean {
  const [before, after] = [stored, fingerprintsOf(tree)].map(
    (all) => all[qualified(machine, CONTEXT)]?.[0]?.words,
  );
  return before !== undefined && after?.some((word) => !before.includes(word)) === true;
}

/**
 * Rename a stored chart's inline functions to this build's names, wherever minification explains the difference.
 *
 * @param machine - the machine that would run the chart, which may be a child
 */
export function withCurrentNames(
  stored: Chart,
  machine: LoadedMachine,
): { readonly chart: Chart; readonly renames: readonly Rename[] } {
  const renames: Rename[] = [];
  if (!derivedFactsOf(stored)?.hasInlineCode) return { chart: stored, renames };
  const labels = labelsOf(machine.chart);
  const { actions, guards } = machine.original.implementations;
  const chart = mapReferences(stored, (reference, place) => {
    const now = labels.get(place)?.split(SEPARATOR) ?? [];
    const parts = reference.type.split(SEPARATOR).map((from, at) => {
      const to = now[at] ?? from;
      const found = machine.inline.get(place)?.find(({ label }) => label === to);
      const isNamed = BUILTIN.test(from) || [actions, guards].some((all) => from in all);
      const isCompact = to === "inline" && !/\n| => |\) \{/.test(String(found?.run));
      // Minifiers inline a function that is used once, which leaves it without a name.
      const isMinified =
        isCompact || from === "inline" || SHORT_NAME.test(from) || SHORT_NAME.test(to);
      if (from === to || found === undefined || !isMinified) return from;
      if (isNamed && found.run !== (guards[from] ?? actions[from])) return from;
      renames.push({ place: qualified(machine.name, place), from, to });
      return to;
    });
    return { ...reference, type: parts.join("") };
  });
  return { chart, renames };
}

/**
 * Check that a stored chart's inline functions are still at the same positions, in a build that has changed their names
 * or source.
 *
 * @param stored - undefined if no worker since 0.3 has registered the chart
 * @returns the change that was found, if any, and the functions that could not be verified
 */
export function compareInlineCode(
  chart: Chart,
  tree: LoadedMachine,
  stored: Fingerprints | undefined,
): { readonly problem: string | undefined; readonly unverified: readonly string[] } {
  const charts: Record<string, Chart> = { ...derivedFactsOf(chart)?.children, "": chart };
  const machines = machinesOf(tree);
  const renames = machines.flatMap((machine) => {
    const own = charts[machine.name];
    return own === undefined || isReordered(own, machine.chart)
      ? []
      : withCurrentNames(own, machine).renames;
  });
  const names = (list: readonly Rename[]) => [...new Set(list.map(({ from }) => from))];
  if (stored === undefined) {
    const kept = machines.flatMap((machine) => [...labelsOf(machine.chart).values()]);
    const moved = renames.find((rename) => contradicts(rename, renames, kept));
    return { problem: moved && replaced(moved), unverified: names(renames) };
  }
  const now = fingerprintsOf(tree);
  const verdictOf = ({ place }: Rename) => compareAll(stored[place], now[place]);
  const places = renames.map(({ place }) => place);
  const changed = renames.find(
    (rename) =>
      verdictOf(rename) === "different" ||
      originOf(rename.place, places, stored, now) !== undefined,
  );
  return {
    problem: changed === undefined ? movedActor(chart, stored, now) : replaced(changed),
    unverified: names(renames.filter((rename) => verdictOf(rename) === "unsure")),
  };
}

/**
 * Whether two charts have the same action and guard labels when the order of entry and exit actions is ignored. That
 * order is not part of a chart's structure.
 */
function isReordered(stored: Chart, current: Chart): boolean {
  const [before, after] = [stored, current].map((chart) =>
    [...labelsOf(chart)]
      .map(([place, label]) => `${place.replace(/\b(entry|exit)\[\d+]$/, "$1")} ${label}`)
      .sort()
      .join(),
  );
  return before === after;
}

/**
 * Whether a rename cannot be explained by minification. A minifier gives a function the same new name everywhere, and
 * does not keep the old name.
 */
function contradicts({ from, to }: Rename, all: readonly Rename[], labels: readonly string[]) {
  if (from === "inline") return !SHORT_NAME.test(to);
  const isKept = labels.some((label) => label.split(SEPARATOR).includes(from));
  return isKept || all.some((other) => other.from === from && other.to !== to);
}

function movedActor(chart: Chart, stored: Fingerprints, now: Fingerprints): string | undefined {
  const names = Object.keys(derivedFactsOf(chart)?.inlineSources ?? {});
  for (const name of names) {
    const origin = originOf(name, names, stored, now);
    if (origin !== undefined) return `its actor '${origin}' has moved to '${name}'`;
  }
  return undefined;
}

/** The previous position of the function that is now at `place`; undefined if it has not moved. */
function originOf(
  place: string,
  places: readonly string[],
  stored: Fingerprints,
  now: Fingerprints,
): string | undefined {
  const isSame = (from: string, to: string) => compareAll(stored[from], now[to]) === "same";
  if (isSame(place, place)) return undefined;
  return places.find((other) => isSame(other, place) && !isSame(other, other));
}

function compareAll(before: readonly Fingerprint[] = [], after: readonly Fingerprint[] = []) {
  if (before.length !== after.length) return "different";
  const verdicts = before.map((one, at) => compareFingerprints(one, after[at] ?? one));
  return (["different", "unsure"] as const).find((one) => verdicts.includes(one)) ?? "same";
}

function replaced({ place, from }: Rename): string {
  return `its inline function '${from}' at ${place} has been replaced by another`;
}

function labelsOf(chart: Chart): ReadonlyMap<string, string> {
  const labels = new Map<string, string>();
  mapReferences(chart, (reference, place) => {
    labels.set(place, reference.type);
    return reference;
  });
  return labels;
}
