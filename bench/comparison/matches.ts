import type { Entrant, Kind } from "./roster.ts";
import type { Trial } from "./summary.ts";

/** Trials that are compared with each other. The trial with `isOurs` is the ratio's numerator. */
export interface Match {
  readonly title: string;
  readonly trials: readonly Trial[];
}

/** Split the trials of one task so that like is compared with like. A match without trials is left out. */
export function matchesOf(
  trials: readonly Trial[],
  entrants: readonly Pick<Entrant, "name" | "kind">[],
): readonly Match[] {
  const ofKind = (kind: Kind): readonly Trial[] =>
    trials.filter(({ contender }) =>
      entrants.some((one) => one.name === contender && one.kind === kind),
    );
  const ours = ofKind("library").filter(({ isOurs }) => isOurs);
  const against = (own: readonly Trial[], others: readonly Trial[]): readonly Trial[] =>
    own.length === 0 || others.length === 0
      ? []
      : [...own, ...others.map((trial) => ({ ...trial, isOurs: false }))];
  const peers = ofKind("library").filter(({ isOurs }) => !isOurs);
  const variants = [...new Set(ofKind("variant").map(({ contender }) => contender))];
  return [
    { title: "libraries that call their store directly", trials: ofKind("library") },
    ...variants.map((title) => ({
      title,
      trials: [...trials.filter(({ contender }) => contender === title), ...peers],
    })),
    { title: "through a server's API", trials: ofKind("server") },
    { title: "fromXState against defineSaga", trials: against(ofKind("xstate"), ours) },
    { title: "defineSaga against sagaBuilder", trials: against(ours, ofKind("builder")) },
  ].filter((match) => match.trials.length > 0);
}
