import type { Chart } from "../chart.ts";
import { derivedFactsOf } from "./derived-facts.ts";
import { compareFingerprints, type Fingerprints, fingerprintOf } from "./fingerprint.ts";
import { type LoadedMachine, machinesOf } from "./loaded-machine.ts";

/**
 * The inline actors and side-effect actions that could have swapped positions undetectably since a chart was stored.
 */
export function ambiguousFunctionsOf(
  stored: Chart,
  tree: LoadedMachine,
  fingerprints: Fingerprints = {},
): readonly string[] {
  return [...ambiguousActors(stored, tree, fingerprints), ...ambiguousActions(tree)];
}

/**
 * The inline actors that cannot be matched to the stored chart. An actor is matched if its hash or fingerprint is
 * unchanged and unique.
 */
function ambiguousActors(stored: Chart, tree: LoadedMachine, fingerprints: Fingerprints) {
  const { inlineSources: before = {}, actors: names = [] } = derivedFactsOf(stored) ?? {};
  const now = derivedFactsOf(tree.chart)?.inlineSources ?? {};
  const actors = machinesOf(tree)
    .flatMap((machine) => [...machine.actors.values()])
    .filter(({ name }) => Object.hasOwn(now, name) && names.includes(name))
    .map(({ name, logic: { config: run } }) => ({ name, run, fingerprint: fingerprintOf(run) }));
  const unknown = actors.filter(({ name, run }) => {
    const [was] = fingerprints[name] ?? [];
    const isOnly = (matches: typeof actors) =>
      matches.length > 0 && matches.every((other) => other.run === run);
    const byHash = actors.filter((other) => now[other.name] === before[name]);
    const byText = actors.filter(
      ({ fingerprint }) => was !== undefined && compareFingerprints(was, fingerprint) === "same",
    );
    return !isOnly(byHash) && !isOnly(byText);
  });
  return new Set(unknown.map(({ run }) => run)).size > 1 ? unknown.map(({ name }) => name) : [];
}

/**
 * The inline actions that share a hash with a different function in the same action list. A pending action is looked up
 * by hash within its list, so these cannot be told apart.
 */
function ambiguousActions(tree: LoadedMachine): readonly string[] {
  const actions = machinesOf(tree).flatMap((machine) => [...machine.actions]);
  return actions
    .filter(([, { run, inline }]) =>
      actions.some(
        ([, other]) =>
          inline !== undefined &&
          other.inline?.list === inline.list &&
          other.inline.hash === inline.hash &&
          other.run !== run,
      ),
    )
    .map(([name]) => name);
}
