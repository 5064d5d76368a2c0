import { newId } from "../kernel/ids.ts";
import type { EnvelopeSources } from "./create-envelope.ts";
import { createEnvelope } from "./create-envelope.ts";
import type { Envelope } from "./envelope.ts";

/** The event that a machine publishes when it takes a transition. */
export interface TransitionAnnouncement {
  readonly machine: { readonly id: string; readonly version?: string | null };
  readonly type: string;
  readonly data?: unknown;
  /** The envelope the machine reacted to. */
  readonly cause?: Envelope;
  /** The business key; defaults to the cause's subject, then `storeKey`, then `interpreterId`. */
  readonly subject?: string;
  /** Key the instance is stored under. */
  readonly storeKey?: string;
  /** The final fallback for the subject. */
  readonly interpreterId?: string;
  /** The event's source; `xsm/<machine id>` by default. */
  readonly source?: string;
  readonly id?: string;
  readonly time?: string | Date;
}

/**
 * Create the envelope that a machine publishes, with the machine's id and version, and linked to its cause by causation
 * and correlation id. `traceparent` is the only extension copied from the cause. Empty strings count as absent.
 *
 * @throws {EnvelopeCorruptError} naming the invalid attribute
 */
export function envelopeFromTransition(
  announcement: TransitionAnnouncement,
  sources: EnvelopeSources = {},
): Envelope {
  const { machine, type, data, cause, time } = announcement;
  const id = announcement.id ?? (sources.mintId ?? newId)();
  return createEnvelope(
    {
      id,
      type,
      data,
      time,
      source: announcement.source || `xsm/${machine.id}`,
      subject: subjectOf(announcement),
      correlationid: cause?.correlationid || cause?.id || id,
      causationid: cause?.id,
      machineid: machine.id,
      machineversion: machine.version || undefined,
      extensions: { traceparent: cause?.extensions.traceparent },
    },
    sources,
  );
}

function subjectOf(announcement: TransitionAnnouncement): string | undefined {
  const { subject, cause, storeKey, interpreterId } = announcement;
  return subject || cause?.subject || storeKey || interpreterId || undefined;
}
