import { groupBy } from "@sagascope/core/internal/group-by";
import {
  decodeWithCauses,
  type SkeletonEnvelope,
  type SkeletonPage,
} from "../../../lib/conversation-skeleton.ts";
import { disambiguatedEventRef } from "../../../lib/event-ref.ts";
import { laterFailureOf } from "../../../lib/later-failure.ts";

/** An envelope's known status. `recorded` means that it has no pending delivery or dead letter. */
export type EnvelopeStatus = "recorded" | "waiting" | "dead-letter";

/** The fields of an envelope that the drawing needs. */
export interface EnvelopeFacts {
  /** The envelope's stored sequence number, used to fetch its activity. */
  readonly seq: string;
  readonly id: string;
  readonly type: string;
  readonly source: string;
  readonly machineId?: string;
  readonly machineVersion?: string;
  /** The project's name for the observed service that sent the envelope. */
  readonly service?: string;
  readonly topic?: string;
  /** The id of the envelope that caused this one, which may not have been recorded. */
  readonly causationId?: string;
  /** When the envelope was recorded, in epoch milliseconds. Envelopes are ordered by causation, not by this time. */
  readonly atMs: number;
  readonly status: EnvelopeStatus;
  readonly attempts?: number;
  /** A short reason for the dead letter. */
  readonly error?: string;
  /** The consumers that dead-lettered the envelope or have not processed it yet. */
  readonly consumers?: readonly string[];
  /** Set if the envelope was processed, but work that followed it has a dead letter: what failed, and its error. */
  readonly laterFailure?: readonly [what: string, error: string];
}

/** An envelope that a machine's chart predicts. */
export interface ExpectedEnvelope {
  readonly type: string;
  readonly causationId: string;
  readonly machineId?: string;
  readonly source: string;
}

/** The pending deliveries and dead letters of a conversation's envelopes. */
export interface EnvelopeMarks {
  readonly waiting: readonly {
    readonly eventId: string;
    readonly sink: string;
    readonly attempts: number;
  }[];
  readonly letters: readonly {
    readonly envelopeId: string | null;
    readonly consumer: string;
    readonly source: string;
    readonly causeTitle: string;
    readonly attempts: number;
  }[];
}

/** The input for drawing a conversation. */
export interface ConversationSource {
  readonly pages: readonly SkeletonPage[];
  readonly marks: EnvelopeMarks;
}

/** Decodes and deduplicates a conversation's envelopes, and gives each its most severe status. */
export function readEnvelopes({ pages, marks }: ConversationSource): EnvelopeFacts[] {
  const letters = groupBy(marks.letters, ({ envelopeId }) => envelopeId);
  const waiting = groupBy(marks.waiting, ({ eventId }) => eventId);
  const seen = new Map<string, SkeletonEnvelope[]>();
  return pages.flatMap(decodeWithCauses).flatMap((recorded): EnvelopeFacts[] => {
    const { id, seq, source, topic, type } = recorded;
    const sameId = seen.get(id) ?? [];
    if (sameId.some((one) => one.source === source && one.topic === topic && one.type === type))
      return []; // the producer sent this envelope twice
    seen.set(id, [...sameId, recorded]);
    const row =
      sameId.length === 0 ? recorded : { ...recorded, id: disambiguatedEventRef(id, seq) };
    const { machineId, machineVersion, service, causationId, ...facts } = row;
    const related = letters.get(row.id) ?? [];
    const dead = related.filter((one) => !laterFailureOf(one.source));
    const later = related.find((one) => laterFailureOf(one.source));
    const pending = waiting.get(row.id) ?? [];
    const [letter] = dead;
    return [
      {
        ...facts,
        ...(machineId === null ? {} : { machineId }),
        ...(machineVersion === null ? {} : { machineVersion }),
        ...(service === null ? {} : { service }),
        ...(causationId === null ? {} : { causationId }),
        status: letter ? "dead-letter" : pending.length > 0 ? "waiting" : "recorded",
        attempts: letter?.attempts ?? pending[0]?.attempts,
        error: letter?.causeTitle,
        laterFailure: later && [
          `${later.consumer}: ${laterFailureOf(later.source)}`,
          later.causeTitle,
        ],
        consumers: [...dead.map(({ consumer }) => consumer), ...pending.map(({ sink }) => sink)],
      },
    ];
  });
}

/**
 * The name of the row in which an envelope is drawn: its machine, else its observed service, else its source without
 * the leading slash.
 */
export function laneOf({
  machineId,
  service,
  source,
}: Pick<EnvelopeFacts, "machineId" | "service" | "source">): string {
  return machineId ?? service ?? (source.replace(/^\/+/, "") || source);
}

const VERSION_SUFFIX = /(?:\.(?:v\d[a-z\d]*|\d+)){1,3}$/i;

/** Splits a type before its last word, which keeps a version: `card.charge.declined.v1` gives `card.charge` and `declined.v1`. */
export function typeParts(type: string): { readonly prefix: string; readonly word: string } {
  const dot = type.replace(VERSION_SUFFIX, "").lastIndexOf(".");
  return dot <= 0 || dot === type.length - 1
    ? { prefix: "", word: type }
    : { prefix: type.slice(0, dot), word: type.slice(dot + 1) };
}
