import { findDocument, type MessageData, messageData, outlineOf } from "@sagascope/core/internal";
import { fromPg } from "@sagascope/core/postgres";
import type { PrismaClient } from "@sagascope/database";
import type pg from "pg";
import { DeadLetterNotFoundError } from "./errors.ts";

/** The schema for a dead letter's event data. */
export interface LetterSchema {
  readonly machineId: string;
  /** The version of the machine's current AsyncAPI document, against which an edited envelope is validated. */
  readonly version: string;
  readonly data: MessageData;
}

/**
 * The schema of a dead letter's event type in its machine's current AsyncAPI document. Null if there is no document, or
 * it does not describe that type.
 *
 * @throws {DeadLetterNotFoundError}
 */
export async function getLetterSchema(
  { prisma, pool }: { readonly prisma: PrismaClient; readonly pool: pg.Pool },
  id: string,
): Promise<LetterSchema | null> {
  const letter = await prisma.deadLetter.findUnique({
    where: { id },
    select: { consumer: true, machineId: true, eventType: true },
  });
  if (!letter) throw new DeadLetterNotFoundError(id);
  const machineId = letter.machineId ?? letter.consumer;
  const stored = await findDocument(fromPg(pool), "machine", machineId);
  if (!stored) return null;
  const message = outlineOf(stored.document).messages.find(
    ({ direction, type }) => direction === "receives" && type === letter.eventType,
  );
  if (!message) return null;
  return { machineId, version: stored.version, data: messageData(stored.document, message) };
}
