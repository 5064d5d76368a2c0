import { InvalidSagaError } from "./errors.ts";

/** How many items of a `forEach` may fail without failing the step: a number of items, or a share from 0 to 1. */
export type Tolerance =
  | {
      /** The number of items that may fail. Required without `share`. */
      readonly count: number;
      readonly share?: never;
    }
  | {
      /** The share of the items that may fail, from 0 to 1. Required without `count`. */
      readonly share: number;
      readonly count?: never;
    };

/** What became of one item of a `forEach` with `tolerate`. An `unknown` item may have taken effect. */
export type ItemOutcome<Result> =
  | { readonly status: "succeeded"; readonly result: Result }
  | {
      readonly status: "failed" | "unknown";
      readonly error: { readonly name: string; readonly message: string; readonly code?: string };
    };

/** @throws {InvalidSagaError} unless the option is absent, or has exactly one valid field */
export function checkTolerance(step: string, tolerate: Tolerance | undefined): void {
  if (tolerate === undefined) return;
  const { count, share } = Object(tolerate) as Tolerance;
  const isCount = count !== undefined && Number.isSafeInteger(count) && count >= 0;
  const isShare = typeof share === "number" && share >= 0 && share <= 1;
  if ((isCount || isShare) && Object.keys(tolerate).length === 1) return;
  throw new InvalidSagaError(
    `tolerate of step '${step}' must be { count } with a whole number, or { share } from 0 to 1, got ${JSON.stringify(tolerate)}`,
  );
}

/** The number of failed items that a list of this length tolerates. */
export function failuresMaxOf({ count, share = 0 }: Tolerance, total: number): number {
  // The margin corrects products such as 0.29 * 100, which is just below 29.
  return Math.min(total, count ?? Math.floor(share * total + 1e-9));
}
