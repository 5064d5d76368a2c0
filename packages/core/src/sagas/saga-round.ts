// Browser-safe.

import { isJsonObject, type JsonValue } from "../kernel/json.ts";

/** Where a step with `rounds` stands. A saga's context holds it in `rounds`, once the step's first round has ended. */
export type SagaRound = {
  /** The round that is running, or that ran last. The first is 1. */
  readonly round: number;
  /** The data of the latest `between.event`. */
  readonly received?: JsonValue;
  /** Set between two rounds: how many are still to come. */
  readonly left?: number;
};

const FIRST: SagaRound = { round: 1 };

/** Read a step's round. An operator can edit the context, so no field is assumed to exist. */
export function roundOf(context: unknown, step: string): SagaRound {
  const rounds = isJsonObject(context) ? context.rounds : undefined;
  const own = isJsonObject(rounds) && Object.hasOwn(rounds, step) ? rounds[step] : undefined;
  return isJsonObject(own) && typeof own.round === "number" ? (own as SagaRound) : FIRST;
}
