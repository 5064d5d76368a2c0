import type { JsonObject, JsonValue } from "@sagascope/core";
import {
  findLetterDetails,
  findLetterVersions,
  type LetterDetails,
  type LetterVersions,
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

/** Excludes the sealed original, which never leaves the server. */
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
  attempts: true,
  errors: true,
  fingerprint: true,
  causeTitle: true,
  envelope: true,
  redactedPaths: true,
  snapshot: true,
  capturedAt: true,
  lastSeenAt: true,
  occurrences: true,
  resolvedAt: true,
  resolution: true,
} as const satisfies Prisma.DeadLetterSelect;

type Selected = Prisma.DeadLetterGetPayload<{ select: typeof letterSelect }>;

/** A dead letter with its related data. */
export interface LetterView
  extends LetterDetails,
    LetterVersions,
    Omit<Selected, "workKey" | "chartId" | "errors" | "redactedPaths" | "snapshot" | "envelope"> {
  readonly errors: readonly LetterError[];
  /** The original envelope, masked at capture and again by the current redaction rules. */
  readonly envelope: unknown;
  readonly envelopeBytes: number;
  readonly redacted: number;
  /** The instance's state value and masked context at the time of the failure. */
  readonly snapshot: { readonly value: unknown; readonly context: unknown } | undefined;
  readonly sagaStep?: LetterStep | undefined;
  /** The status of the replay; set only for an imported message that was replayed. */
  readonly replay?: SendStatus;
}

/** @throws {DeadLetterNotFoundError} */
export async function getLetter(
  { prisma, pool }: { readonly prisma: PrismaClient; readonly pool: pg.Pool },
  id: string,
): Promise<LetterView> {
  const [row, details, redaction] = await Promise.all([
    prisma.deadLetter.findUnique({ where: { id }, select: letterSelect }),
    findLetterDetails(fromPg(pool), id),
    readRedaction(prisma),
  ]);
  if (!row || !details) throw new DeadLetterNotFoundError(id);
  const [{ replay } = { replay: undefined }] = await withSendStatus(fromPg(pool), [row]);
  const { errors: _errors, workKey: _key, ...columns } = row;
  const redactor = redaction.of(row.machineId ?? undefined);
  const { redactedPaths, snapshot, ...shown } = maskLetter(
    {
      ...columns,
      envelope: row.envelope as JsonValue,
      snapshot: row.snapshot as JsonValue,
      redactedPaths: Array.isArray(row.redactedPaths) ? row.redactedPaths.map(String) : [],
      errors: [],
      ...(await findLetterVersions(fromPg(pool), id, redactor)),
    },
    redactor,
  );
  return {
    ...shown,
    ...details,
    ...(replay && { replay }),
    errors: letterErrors(row.errors, redactor, [row.envelope, row.snapshot]),
    envelopeBytes: shown.envelope === null ? 0 : Buffer.byteLength(stringifyTagged(shown.envelope)),
    redacted: redactedPaths.length,
    snapshot: shownSnapshot(snapshot),
    sagaStep: await findLetterStep(prisma, row, details.call?.ref),
  };
}

/** Show only the value and context of the XState snapshot, without children and history. */
function shownSnapshot(snapshot: JsonValue): LetterView["snapshot"] {
  if (typeof snapshot !== "object" || snapshot === null || Array.isArray(snapshot))
    return undefined;
  const { value = null, context = {} } = snapshot as JsonObject;
  return { value, context };
}
