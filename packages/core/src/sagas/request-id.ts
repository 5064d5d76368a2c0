import { createHash } from "node:crypto";

/**
 * The envelope attribute that identifies a saga's request. The request's command carries it, and the reply must repeat
 * it.
 */
export const REQUEST_ID = "requestid";
/** The attribute of a compensating command that holds the `requestid` of the command to undo. */
export const COMPENSATES = "compensates";
/** The attribute of a command that holds the time at which its saga sends it again or gives up. */
export const DEADLINE = "deadline";
/**
 * The attribute that marks a further copy of an unanswered command. A failure reply may be on its way, and the saga will
 * act on it, so a service that has sent one must not perform this copy.
 */
export const RESENT = "resent";

/**
 * What requested a compensation: the saga itself (`undo`), or the replay of a dead letter created by a timeout
 * (`undo-unconfirmed`) or by a late success (`undo-late`). Each gets its own request id so that it is not dropped as a
 * duplicate: a compensation that ran before its command took effect did nothing, and must be repeated.
 */
export type Undo = "undo" | "undo-unconfirmed" | "undo-late";

/** A parsed `requestid`. Its format is `<machine>:<step>:<unique>`, followed by `:<undo>` for a compensation. */
export interface RequestId {
  readonly machineId: string;
  readonly step: string;
  /** The request id of the step's own command, without the `:<undo>` suffix. */
  readonly ofStep: string;
  readonly undo: Undo | undefined;
}

/** Matches a `requestid`. Splitting on colons is safe, because saga and step names are identifiers and contain none. */
const FORM = /^(([^:]+):([^:]+):[^:]+)(?::(undo|undo-unconfirmed|undo-late))?$/;

/**
 * The request id of a step's command. It includes the machine id, so that other machines can ignore a reply that is
 * also routed to them.
 */
export function buildRequestId(machineId: string, step: string, unique: string): string {
  return `${machineId}:${step}:${unique}`;
}

/** A version 8 UUID that depends only on `parts`, so that a request that is repeated after a restore keeps its id. */
export function derivedUuid(parts: readonly (string | number)[]): string {
  const hex = createHash("sha256").update(JSON.stringify(parts)).digest("hex");
  return hex.replace(/^(.{8})(.{4})(.{3})(.{3})(.{12}).*/, "$1-$2-8$3-8$4-$5");
}

/** The attributes of a compensating command. */
export function undoAttributes(
  ofStep: string,
  undo: Undo,
): Readonly<Record<typeof REQUEST_ID | typeof COMPENSATES, string>> {
  return { [REQUEST_ID]: `${ofStep}:${undo}`, [COMPENSATES]: ofStep };
}

/** Parse a `requestid`; undefined if the value is not one. */
export function parseRequestId(value: unknown): RequestId | undefined {
  const [, ofStep, machineId, step, undo] = (typeof value === "string" && FORM.exec(value)) || [];
  if (ofStep === undefined || machineId === undefined || step === undefined) return undefined;
  return { machineId, step, ofStep, undo: undo as Undo | undefined };
}
