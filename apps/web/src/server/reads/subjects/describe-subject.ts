import type { JsonValue } from "@sagascope/core";
import { escapedJson, findInstance, validTraceparent } from "@sagascope/core/internal";
import { isSerial } from "@sagascope/core/internal/words";
import { fromPrisma } from "@sagascope/core/postgres";
import { Prisma, type PrismaClient } from "@sagascope/database";
import {
  type FieldValues,
  mayAwaitIndexing,
  readFieldValues,
  readOrderValues,
} from "../instances/field-values.ts";
import type { Key } from "../instances/matching-instances.ts";
import { getOwnSteps } from "../instances/own-steps.ts";
import { readRedaction, shownContext } from "../redacted.ts";
import { getSagaModels } from "../sagas/read-saga.ts";

/** How many of an instance's first steps, and of its first published events, are searched for a trace. */
const TRACED_MAX = 5;
const TRACEPARENT = Prisma.raw(`${escapedJson("e.envelope")} ->> 'traceparent'`);

/** What a subject is about, such as whose order it is. */
export interface SubjectDescription {
  readonly fields: readonly FieldValues[];
  /** Whether `fields` may not yet reflect the last step. */
  readonly isIndexing: boolean;
  /** The masked input of the oldest saga; absent if it was started without one. */
  readonly input: { readonly machineId: string; readonly value: JsonValue } | undefined;
  readonly traceUrl: string | undefined;
}

/**
 * Describe a subject by its instances in these machines.
 *
 * @param traceUrl - a URL in which `{traceId}` is replaced
 */
export async function describeSubject(
  prisma: PrismaClient,
  { subject, machineIds }: { readonly subject: string; readonly machineIds: readonly string[] },
  traceUrl: string | undefined,
): Promise<SubjectDescription> {
  const oldestFirst = await prisma.instance.findMany({
    where: { subject, machineId: { in: [...machineIds] } },
    select: { machineId: true, subject: true, chartId: true, updatedAt: true },
    orderBy: { startedAt: "asc" },
  });
  const [first] = oldestFirst;
  const [valuesOf, observed, models, traceId] = await Promise.all([
    readFieldValues(prisma, oldestFirst),
    // Unrelated instances may have an observed order's number.
    first && isSerial(subject) ? [] : readOrderValues(prisma, subject),
    getSagaModels(
      prisma,
      oldestFirst.map(({ chartId }) => chartId),
    ),
    traceUrl && first && findTraceId(prisma, { machineId: first.machineId, subject }),
  ]);
  // A saga starts before its children, and before the sagas that its events start.
  const machineId = oldestFirst.find(({ chartId }) => models.get(chartId)?.saga)?.machineId;
  const distinct = new Map(
    [...oldestFirst.flatMap(valuesOf), ...observed].map((one) => [JSON.stringify(one), one]),
  );
  return {
    fields: [...distinct.values()],
    isIndexing: mayAwaitIndexing(oldestFirst),
    input: machineId === undefined ? undefined : await findInput(prisma, { machineId, subject }),
    traceUrl: traceId ? traceUrl?.replaceAll("{traceId}", traceId) : undefined,
  };
}

async function findInput(prisma: PrismaClient, { machineId, subject }: Key) {
  const [instance, redaction] = await Promise.all([
    findInstance(fromPrisma(prisma), machineId, subject),
    readRedaction(prisma),
  ]);
  const context = shownContext(instance?.snapshot, redaction.of(machineId)).value;
  const value = (context as { readonly input?: JsonValue }).input ?? null;
  return value === null || JSON.stringify(value) === "{}" ? undefined : { machineId, value };
}

/** The first sampled trace among the events that the instance consumed or published. Any other was not recorded. */
async function findTraceId(prisma: PrismaClient, key: Key): Promise<string | undefined> {
  const { machineId, subject, at } = await getOwnSteps(prisma, key);
  const rows = await prisma.$queryRaw<{ traceparent: string | null }[]>`
    SELECT ${TRACEPARENT} AS traceparent FROM sagascope.event e WHERE e.seq = ANY (ARRAY(
      (SELECT cause_seq FROM sagascope.history
       WHERE machine_id = ${machineId} AND subject = ${subject} AND at >= ${at.gte} ORDER BY revision LIMIT ${TRACED_MAX})
      UNION ALL
      (SELECT seq FROM sagascope.event
       WHERE machine_id = ${machineId} AND subject = ${subject} AND recorded_at >= ${at.gte} ORDER BY seq LIMIT ${TRACED_MAX})))
    ORDER BY e.seq`;
  return rows
    .map(({ traceparent }) => validTraceparent(traceparent ?? "")?.split("-") ?? [])
    .find(([, , , flags = "0"]) => Number.parseInt(flags, 16) % 2 === 1)?.[1];
}
