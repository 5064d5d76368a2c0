import { type Envelope, encodeEnvelope } from "@sagascope/core";
import type { MemoryEngine } from "@sagascope/core/testing";
import type { PrismaClient } from "@sagascope/database";
import type pg from "pg";
import { wire } from "@/trpc/wire.ts";
import { getLetter, type LetterView } from "../reads/dead-letters/get-letter.ts";
import { type EnvelopeView, getEnvelope } from "../reads/envelopes/get-envelope.ts";

type LetterState = Awaited<ReturnType<MemoryEngine["openLetters"]>>[number];

const NOW = new Date("2026-11-30T12:00:00Z");
const none = async () => null;
const nothing = async () => [];
const zero = async () => 0;

/** Run `getLetter` on a fake row built from the engine's dead letter. */
export async function readLetter(letter: LetterState): Promise<LetterView> {
  const row = {
    ...letter,
    machineId: letter.machineId ?? null,
    machineVersion: letter.machineVersion ?? null,
    revision: letter.revision ?? null,
    topic: letter.topic ?? null,
    envelopeId: letter.envelopeId ?? null,
    envelope: letter.envelope ?? null,
    snapshot: letter.snapshot ?? null,
    chartId: null,
    correlationId: letter.envelopeId ?? null,
    effectId: null,
    causeTitle: letter.errors.at(-1)?.message ?? letter.reason,
    sealKeyId: "k1",
    capturedAt: NOW,
    lastSeenAt: NOW,
    resolvedAt: null,
    resolution: null,
    archivedAt: null,
  };
  const prisma = {
    deadLetter: { findUnique: async (query: Query) => selected(row, query) },
    redactionRule: { findMany: nothing },
    $queryRawUnsafe: nothing,
    subscription: { findFirst: none },
    delivery: { count: zero },
    instance: { findUnique: none },
  } as unknown as PrismaClient;
  // One row serves every query: the dead letter is alone in its group, and has no edit.
  const rows = [{ letters: 1, edit: null, original: null, unstored: null, entries: null }];
  const pool = { query: async () => ({ rows }) } as unknown as pg.Pool;
  return roundTripWire(await getLetter({ prisma, pool }, letter.id));
}

/** Run `getEnvelope` on a fake row built as the event endpoint would store it. */
export async function readEnvelope(envelope: Envelope, seq: number): Promise<EnvelopeView> {
  const {
    id,
    type,
    source,
    subject = "",
    correlationid,
    causationid,
    machineid,
    machineversion,
  } = envelope;
  const row = {
    seq: BigInt(seq),
    id,
    type,
    source,
    subject,
    topic: "commands",
    correlationId: correlationid ?? id,
    causationId: causationid ?? null,
    machineId: machineid ?? null,
    machineVersion: machineversion ?? null,
    direction: "received",
    recordedAt: NOW,
  };
  // Only the lookup of the envelope itself, which has an `orderBy`, finds a row.
  const findFirst = async ({ orderBy }: { readonly orderBy?: unknown }) => (orderBy ? row : null);
  const prisma = {
    $queryRaw: async () => [{ seq: row.seq, text: encodeEnvelope(envelope) }],
    event: { findFirst, findMany: nothing, count: zero },
    redactionRule: { findMany: nothing },
    $queryRawUnsafe: nothing,
    history: { findMany: nothing },
    delivery: { findMany: nothing },
    deadLetter: { findMany: nothing },
    observer: { findMany: nothing },
  } as unknown as PrismaClient;
  return roundTripWire(await getEnvelope(prisma, id));
}

/**
 * A Prisma query with its selected columns. The fake returns only these, so other columns, such as the sealed original,
 * never appear.
 */
interface Query {
  readonly select: Readonly<Record<string, true>>;
}

function selected(row: Readonly<Record<string, unknown>>, { select }: Query) {
  return Object.fromEntries(Object.keys(select).map((column) => [column, row[column] ?? null]));
}

/** Round-trip a value through the tRPC wire format, as a browser receives it. */
export function roundTripWire<View>(view: View): View {
  return wire.deserialize(JSON.parse(JSON.stringify(wire.serialize(view))));
}
