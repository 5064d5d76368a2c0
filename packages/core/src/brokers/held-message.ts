import type { Envelope } from "../envelope/envelope.ts";
import { InvalidConfigError } from "../kernel/errors.ts";
import { newId } from "../kernel/ids.ts";
import { isError } from "../kernel/realm.ts";
import type { OnUndecodable } from "./broker.ts";
import type { Arrival } from "./broker-driver.ts";
import { type ReadSettings, rawMessageOf, readArrival } from "./read-arrival.ts";

/** A message that is here. */
export interface Held {
  readonly arrival: Arrival;
  readonly lane: string;
  readonly envelope: Envelope | undefined;
  readonly isStructured: boolean;
  /** Why it is no envelope. */
  readonly problem: unknown;
  redeliveries: number;
  renewedAtMs: number;
  isLost: boolean;
}

/** What arrived, read. One that is no envelope has a lane of its own: nothing waits for it. */
export function toHeld(arrival: Arrival, settings: ReadSettings, nowMs: number): Held {
  const read = readArrival(arrival, settings);
  const isEnvelope = read.kind === "envelope";
  return {
    arrival,
    envelope: isEnvelope ? read.envelope : undefined,
    isStructured: isEnvelope && read.isStructured,
    problem: isEnvelope ? undefined : read.error,
    lane: isEnvelope ? `subject ${read.envelope.subject ?? ""}` : `unreadable ${newId()}`,
    redeliveries: arrival.redeliveries ?? 0,
    renewedAtMs: nowMs,
    isLost: false,
  };
}

/** Last first: whoever gets the first one again must find those behind it there as well. */
export async function releaseAll(all: readonly Held[]): Promise<void> {
  for (const { arrival, isLost } of [...all].reverse()) {
    if (!isLost) await ignoring(arrival.release(false));
  }
}

/** Pass an undecodable message to the hook that stores it. @throws if it was not stored */
export async function tellUndecodable(
  { arrival, problem }: Held,
  to: {
    readonly topic: string;
    readonly onUndecodable?: OnUndecodable;
  },
): Promise<void> {
  const { topic, onUndecodable } = to;
  const { name, message } = isError(problem) ? problem : new Error(String(problem));
  const told = { topic, bytes: arrival.body.byteLength, error: { name, message } };
  if (onUndecodable === undefined) throw new InvalidConfigError("onUndecodable", "is not set");
  await onUndecodable(told, rawMessageOf(arrival));
}

/** What a connection that breaks while it is let go of says is of no use to anybody. */
export async function ignoring(work: Promise<unknown>): Promise<void> {
  await work.catch(() => undefined);
}
