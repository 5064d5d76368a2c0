// What may and must be said of a generated order. Imports no product code.

import { arrivalsOf, type PlainService, type PlainSystem } from "./generate.ts";

/** The services that a diagnosis names. */
export interface Verdict {
  /** Whose dead letters it reports as causes. */
  readonly blamed: readonly string[];
  /** Whose dead letters it reports as causes, while saying that the order may not depend on them. */
  readonly doubted?: readonly string[];
  /** Whose dead letters it names after them. */
  readonly mentioned: readonly string[];
  readonly silent: readonly string[];
  /** The type that the chart waits for. */
  readonly awaited?: string | undefined;
}

function truthOf(system: PlainSystem) {
  const arrivals = arrivalsOf(system);
  const isReached = ({ trigger }: PlainService) => arrivals.some(({ type }) => type === trigger);
  const withFault = (fault: string): string[] =>
    [...system.chain, ...system.sides].flatMap((one) =>
      one.fault === fault && isReached(one) ? one.name : [],
    );
  const culprit = system.chain.find(({ fault }) => fault !== undefined);
  return { culprit, isReached, failed: withFault("fails"), quiet: withFault("quiet") };
}

/** Whether a service's document shows which type it receives. A pattern does only if its sender's, or an observer, names the type. */
function isLinked(
  { chain, hasTypedObservers }: PlainSystem,
  service: PlainService | undefined,
): boolean {
  if (service?.document !== "wildcard") return service?.document !== undefined;
  return (
    hasTypedObservers ||
    chain.some(({ output, document }) => output === service.trigger && document)
  );
}

function falseStatements(system: PlainSystem, verdict: Verdict): string[] {
  const { failed, quiet } = truthOf(system);
  const named = [...verdict.blamed, ...(verdict.doubted ?? []), ...verdict.mentioned].sort().join();
  return [
    ...(named === failed.toSorted().join() ? [] : [`names [${named}], but [${failed}] failed`]),
    ...verdict.silent.flatMap((name) => (quiet.includes(name) ? [] : `${name} is not silent`)),
  ];
}

/** Whether the documents and events leave open that the order needs a service beside the chain. */
function mayBeNeeded(system: PlainSystem, side: PlainService): boolean {
  const { culprit } = truthOf(system);
  const at = system.chain.findIndex(({ output }) => output === side.trigger);
  const [rival, next] = system.chain.slice(at + 1);
  // Without an output that it owes, a service can only be blamed for the last event, if no other owes one for it.
  if (side.output === undefined || (side.document === undefined && !system.hasTypedObservers))
    return rival === undefined || (rival === culprit && !isLinked(system, rival));
  const isKnown = system.hasTypedObservers || isLinked(system, side);
  return !(isKnown && isLinked(system, rival) && isLinked(system, next));
}

export function judgeWithoutChart(system: PlainSystem, verdict: Verdict): string[] {
  const { culprit } = truthOf(system);
  const wrong = system.sides.filter(
    (one) => verdict.blamed.includes(one.name) && !mayBeNeeded(system, one),
  );
  // Only a document can show that the order depends on a service, or that it does not.
  const causes = [...verdict.blamed, ...(verdict.doubted ?? [])];
  const isBare = [...system.chain, ...system.sides].every(({ document }) => !document);
  const found = culprit?.fault === "fails" ? causes : verdict.silent;
  const isKnown =
    isLinked(system, culprit) || (system.hasTypedObservers && culprit?.fault === "fails");
  const isMissed = culprit && isKnown && !found.includes(culprit.name);
  return [
    ...falseStatements(system, verdict),
    ...wrong.map(({ name }) => `blames ${name}, which does not hold up the order`),
    ...(isBare ? [...verdict.blamed, ...verdict.mentioned] : []).map(
      (name) => `judges ${name} without documents`,
    ),
    ...(isMissed ? [`misses ${culprit.name}`] : []),
  ];
}

/** The chart follows each event of the chain. */
export function judgeWithChart(system: PlainSystem, verdict: Verdict): string[] {
  const { culprit } = truthOf(system);
  const isKnown = system.hasTypedObservers || culprit?.document !== undefined;
  const blamed = culprit?.fault === "fails" && isKnown ? culprit.name : "";
  return [
    ...falseStatements(system, verdict),
    ...(verdict.blamed.join() === blamed ? [] : [`blames [${verdict.blamed}], not [${blamed}]`]),
    ...(culprit && !isKnown ? verdict.mentioned : []).map((name) => `clears ${name}`),
    ...(culprit && !isKnown ? [] : (verdict.doubted ?? [])).map((name) => `doubts ${name}`),
    ...(verdict.awaited === culprit?.output ? [] : [`waits for ${verdict.awaited}`]),
  ];
}

/** The events that led to no other, any of which may be the last, and that a text omits. */
export function omittedEnds(system: PlainSystem, text: string): string[] {
  const types = arrivalsOf(system).flatMap(({ type, rejectedBy }) => (rejectedBy ? [] : type));
  const isAnswered = (type: string): boolean =>
    [...system.chain, ...system.sides].some(
      ({ trigger, output = "" }) => trigger === type && types.includes(output),
    );
  return types.filter((type) => !isAnswered(type) && !text.includes(type));
}
