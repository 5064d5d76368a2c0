import { defaultEventName, type JsonObject, type JsonValue } from "@sagascope/core";
import {
  countOpenLetters,
  maskLetter,
  type SendStatus,
  withSendStatus,
} from "@sagascope/core/internal";
import { stringifyTagged } from "@sagascope/core/internal/json-text";
import { fromPg } from "@sagascope/core/postgres";
import type { Prisma, PrismaClient } from "@sagascope/database";
import type pg from "pg";
import { readRedaction } from "../redacted.ts";
import { findLetterStep, type LetterStep } from "../sagas/find-letter-step.ts";
import { DeadLetterNotFoundError } from "./errors.ts";
import { type LetterError, letterErrors } from "./letter-errors.ts";

/** Every column except the sealed original, which never leaves the server. */
const letterSelect = {
  id: true,
  project: true,
  consumer: true,
  workKey: true,
  source: true,
  reason: true,
  machineId: true,
  subject: true,
  chartId: true,
  machineVersion: true,
  revision: true,
  states: true,
  topic: true,
  eventType: true,
  envelopeId: true,
  correlationId: true,
  effectId: true,
  attempts: true,
  errors: true,
  fingerprint: true,
  causeTitle: true,
  envelope: true,
  redactedPaths: true,
  snapshot: true,
  sealKeyId: true,
  capturedAt: true,
  lastSeenAt: true,
  occurrences: true,
  resolvedAt: true,
  resolution: true,
  archivedAt: true,
} as const satisfies Prisma.DeadLetterSelect;

type Selected = Prisma.DeadLetterGetPayload<{ select: typeof letterSelect }>;

/** The failed call, if the dead letter is for a service call. */
export interface LetterCall {
  readonly src: string;
  readonly ref: string;
  readonly kind: string;
  readonly status: string;
}

/** A dead letter with its related data. */
export interface LetterView
  extends Omit<
    Selected,
    "workKey" | "effectId" | "errors" | "redactedPaths" | "sealKeyId" | "snapshot" | "envelope"
  > {
  readonly errors: readonly LetterError[];
  /** The envelope, masked at capture and again by the current redaction rules. */
  readonly envelope: unknown;
  readonly envelopeBytes: number;
  readonly redacted: number;
  /** The instance's state value and masked context at the time of the failure. */
  readonly snapshot: { readonly value: unknown; readonly context: unknown } | undefined;
  /** The id of the key that sealed the original; null if no sealed original is stored. */
  readonly sealKeyId: string | null;
  /** The chart event that the type maps to, if the dead letter is for an envelope. */
  readonly event: string | undefined;
  readonly call: LetterCall | undefined;
  readonly sagaStep?: LetterStep | undefined;
  /** The status of the replay; set only for an imported message that was replayed. */
  readonly replay?: SendStatus;
  /** The number of open dead letters with the same cause, including this one. */
  readonly openOfCause: number;
  /** The number of the subject's pending deliveries for this consumer. */
  readonly waiting: number;
  readonly instance:
    | { readonly phase: string; readonly status: string; readonly states: readonly string[] }
    | undefined;
}

/** @throws {DeadLetterNotFoundError} */
export async function getLetter(
  { prisma, pool }: { readonly prisma: PrismaClient; readonly pool: pg.Pool },
  id: string,
): Promise<LetterView> {
  const row = await prisma.deadLetter.findUnique({ where: { id }, select: letterSelect });
  if (!row) throw new DeadLetterNotFoundError(id);
  const { consumer, subject, topic, eventType } = row;
  const machineId = row.machineId ?? consumer;
  const [redaction, route, call, openOfCause, waiting, instance] = await Promise.all([
    readRedaction(prisma),
    prisma.subscription.findFirst({
      where: { topic: topic ?? "", type: eventType, sink: consumer },
      select: { event: true },
    }),
    row.effectId === null
      ? null
      : prisma.effect.findUnique({
          where: { id: row.effectId },
          select: { src: true, ref: true, kind: true, status: true },
        }),
    countOpenLetters(fromPg(pool), row.fingerprint),
    prisma.delivery.count({ where: { sink: consumer, subject }, take: WAITING_MAX }),
    prisma.instance.findUnique({
      where: { machineId_subject: { machineId, subject } },
      select: { phase: true, status: true, states: true },
    }),
  ]);
  const [{ replay } = { replay: undefined }] = await withSendStatus(fromPg(pool), [row]);
  const { errors: _errors, effectId: _effect, workKey: _key, ...columns } = row;
  const redactor = redaction.of(row.machineId ?? undefined);
  const { redactedPaths, snapshot, ...shown } = maskLetter(
    {
      ...columns,
      envelope: row.envelope as JsonValue,
      snapshot: row.snapshot as JsonValue,
      redactedPaths: Array.isArray(row.redactedPaths) ? row.redactedPaths.map(String) : [],
      errors: [],
    },
    redactor,
  );
  return {
    ...shown,
    ...(replay && { replay }),
    errors: letterErrors(row.errors, redactor),
    envelopeBytes: row.envelope === null ? 0 : Buffer.byteLength(stringifyTagged(row.envelope)),
    redacted: redactedPaths.length,
    snapshot: shownSnapshot(snapshot),
    event: row.source === "envelope" ? (route?.event ?? defaultEventName(eventType)) : undefined,
    call: call ?? undefined,
    sagaStep: await findLetterStep(prisma, row, call?.ref),
    openOfCause,
    waiting,
    instance: instance ?? undefined,
  };
}

const WAITING_MAX = 1_000;

/** Show only the value and context of the XState snapshot, without children and history. */
function shownSnapshot(snapshot: JsonValue): LetterView["snapshot"] {
  if (typeof snapshot !== "object" || snapshot === null || Array.isArray(snapshot))
    return undefined;
  const { value = null, context = {} } = snapshot as JsonObject;
  return { value, context };
}
