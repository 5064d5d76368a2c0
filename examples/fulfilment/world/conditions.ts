/** The simulated external companies. */
export const COMPANIES = ["card", "warehouse", "carrier", "mail"] as const;
export type Company = (typeof COMPANIES)[number];

/** A company's current faults and latency. Rates are fractions of its calls, from 0 to 1. */
export interface Conditions {
  /** While true, every request gets a 503. */
  readonly down: boolean;
  /** The fraction of calls that get a 503 and have no effect. */
  readonly failRate: number;
  /** The fraction of calls that take effect, but whose response is delayed by `hangMs`. */
  readonly hangRate: number;
  readonly hangMs: number;
  /** The fraction of valid cards that are declined at random (card company only). */
  readonly declineRate: number;
  /** Frequency of random outages, each lasting 5 to 15 seconds. */
  readonly outagesPerHour: number;
  /** Response times range from `latencyMinMs` to `latencyMaxMs`. */
  readonly latencyMinMs: number;
  readonly latencyMaxMs: number;
}

export type WorldConditions = Readonly<Record<Company, Conditions>>;

export class InvalidConditionsError extends Error {
  override readonly name = "InvalidConditionsError";
}

const USUAL: Conditions = {
  down: false,
  failRate: 0.01,
  hangRate: 0.002,
  hangMs: 20_000,
  declineRate: 0,
  outagesPerHour: 1,
  latencyMinMs: 100,
  latencyMaxMs: 500,
};

const NO_FAULTS = { failRate: 0, hangRate: 0, declineRate: 0, outagesPerHour: 0 };

/** The default conditions. `calm` disables random faults, for tests. */
export function usualConditions(calm: boolean): WorldConditions {
  const faults = calm ? NO_FAULTS : {};
  return {
    card: { ...USUAL, declineRate: 0.01, outagesPerHour: 2, latencyMaxMs: 900, ...faults },
    warehouse: { ...USUAL, latencyMaxMs: 700, ...faults },
    carrier: { ...USUAL, latencyMaxMs: 900, ...faults },
    mail: { ...USUAL, latencyMinMs: 20, latencyMaxMs: 100, ...faults },
  };
}

/**
 * Apply a partial update, such as `{ card: { down: true } }`.
 *
 * @throws {InvalidConditionsError} naming the field, if the company or field is unknown or the value is invalid
 */
export function changeConditions(conditions: WorldConditions, change: unknown): WorldConditions {
  const changed = { ...conditions };
  for (const [name, fields] of entriesOf(change, "conditions")) {
    const company = COMPANIES.find((candidate) => candidate === name);
    if (company === undefined) {
      throw new InvalidConditionsError(`'${name}' is not one of ${COMPANIES.join(", ")}`);
    }
    for (const [field, value] of entriesOf(fields, name)) requireValidField(name, field, value);
    changed[company] = { ...conditions[company], ...(fields as object) };
  }
  return changed;
}

function entriesOf(value: unknown, name: string): [string, unknown][] {
  if (typeof value === "object" && value !== null && !Array.isArray(value)) {
    return Object.entries(value);
  }
  throw new InvalidConditionsError(`${name} must be an object`);
}

function requireValidField(company: string, field: string, value: unknown): void {
  if (!Object.hasOwn(USUAL, field)) {
    throw new InvalidConditionsError(
      `'${company}.${field}' is not one of ${Object.keys(USUAL).join(", ")}`,
    );
  }
  if (field === "down") {
    if (typeof value === "boolean") return;
    throw new InvalidConditionsError(`${company}.down must be true or false`);
  }
  const most = field.endsWith("Rate") ? 1 : Number.MAX_SAFE_INTEGER;
  if (typeof value !== "number" || !(value >= 0 && value <= most)) {
    throw new InvalidConditionsError(`${company}.${field} must be a number from 0 to ${most}`);
  }
}
