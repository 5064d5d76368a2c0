import { listOrdersInProgress } from "@sagascope/core/internal";
import { isSerial } from "@sagascope/core/internal/words";
import { fromPrisma } from "@sagascope/core/postgres";
import type { PrismaClient } from "@sagascope/database";
import { readFieldValues, readOrderValues } from "../instances/field-values.ts";
import { listInstances } from "../instances/list-instances.ts";

const OFFERED = 5;
/** An order may have several instances. */
const INSTANCES_READ = 40;

/** An order that can be shown on the map. */
export interface OrderInProgress {
  readonly subject: string;
  /** Set if unrelated instances may have the same number. */
  readonly machineId: string | undefined;
  /** The first searchable value, such as the customer's name. */
  readonly label: string | undefined;
}

/** A few of the newest orders that have an active instance, or that are observed and have not ended. */
export async function listInProgress(prisma: PrismaClient): Promise<OrderInProgress[]> {
  const page = { cursor: undefined, limit: INSTANCES_READ, counted: false };
  const [{ rows }, observed] = await Promise.all([
    listInstances(prisma, { status: "active", children: "hide" }, page),
    listOrdersInProgress(fromPrisma(prisma), OFFERED),
  ]);
  // The oldest instance stands for its conversation, as an order does for its payment and shipment.
  const firsts = rows.filter(
    (row, at) =>
      !rows
        .slice(at + 1)
        .some(
          ({ subject, correlationId }) =>
            subject === row.subject || correlationId === row.correlationId,
        ),
  );
  const newest = [
    ...firsts.map(({ subject, machineId, startedAt }) => ({ subject, machineId, at: startedAt })),
    ...observed
      .filter((order) => !rows.some(({ subject }) => subject === order.subject))
      .map((order) => ({ ...order, machineId: "" })),
  ]
    .sort((one, other) => other.at.getTime() - one.at.getTime())
    .slice(0, OFFERED);
  const valuesOf = await readFieldValues(prisma, newest);
  return Promise.all(
    newest.map(async ({ subject, machineId }) => {
      const [first] = machineId
        ? valuesOf({ subject, machineId })
        : await readOrderValues(prisma, subject);
      return {
        subject,
        machineId: (isSerial(subject) && machineId) || undefined,
        label: first?.values[0],
      };
    }),
  );
}
