/** The attribute that identifies a request. Its command carries it, and its reply must repeat it. */
export const REQUEST_ID = "requestid";
/** The attribute of a compensating command that holds the `requestid` of the command to undo. */
export const COMPENSATES = "compensates";

/**
 * What requested a compensation: the saga itself, or the replay of a dead letter created by a timeout or a late
 * success. Each has its own id, because a compensation that ran before its command took effect did nothing.
 */
export type Undo = "undo" | "undo-unconfirmed" | "undo-late";

/** A `requestid`: `<machine>:<step>:<unique>`, and `:<undo>` for a compensation. */
export interface RequestId {
  readonly machineId: string;
  readonly step: string;
  /** The id of the step's own command. */
  readonly ofStep: string;
  readonly undo: Undo | undefined;
}

/** Saga and step names are identifiers, so they contain no colon. */
const FORM = /^(([^:]+):([^:]+):[^:]+)(?::(undo|undo-unconfirmed|undo-late))?$/;

/** The id of a step's command. It names its machine, so that other machines can ignore a reply that is also routed to them. */
export function buildRequestId(machineId: string, step: string, unique: string): string {
  return `${machineId}:${step}:${unique}`;
}

/** The attributes of a compensating command. */
export function undoAttributes(
  ofStep: string,
  undo: Undo,
): Readonly<Record<typeof REQUEST_ID | typeof COMPENSATES, string>> {
  return { [REQUEST_ID]: `${ofStep}:${undo}`, [COMPENSATES]: ofStep };
}

/** Undefined if the value is not a request id. */
export function parseRequestId(value: unknown): RequestId | undefined {
  const [, ofStep, machineId, step, undo] = (typeof value === "string" && FORM.exec(value)) || [];
  if (ofStep === undefined || machineId === undefined || step === undefined) return undefined;
  return { machineId, step, ofStep, undo: undo as Undo | undefined };
}
