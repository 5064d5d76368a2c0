import { UnknownMachineError } from "@sagascope/core";
import { type MachineStart, type MessageData, messageData } from "@sagascope/core/internal";
import { exampleOf, type SchemaExample } from "@sagascope/core/internal/examples";
import type { PrismaClient } from "@sagascope/database";

/** A way to start a machine, as the form shows it. */
export interface StartView extends Omit<MachineStart, "schema"> {
  /** The fields of the start's data; undefined if no schema is declared. */
  readonly data: MessageData | undefined;
  readonly example: SchemaExample;
}

/**
 * The ways to start a machine. For a machine that an earlier release registered without them, the only way returned is
 * `client.start` with any input.
 *
 * @throws {UnknownMachineError}
 */
export async function getStarts(
  prisma: PrismaClient,
  machineId: string,
): Promise<readonly MachineStart[]> {
  const row = await prisma.machine.findUnique({ where: { machineId }, select: { starts: true } });
  if (!row) throw new UnknownMachineError(machineId);
  return (row.starts as readonly MachineStart[] | null) ?? [{ takes: "input" }];
}

/** Like {@link getStarts}, but adds each start's data fields and an example. */
export async function listStarts(prisma: PrismaClient, machineId: string): Promise<StartView[]> {
  return (await getStarts(prisma, machineId)).map(({ schema, ...start }) => ({
    ...start,
    data: schema && messageData(schema, { payload: schema, dataSchema: undefined }),
    example: schema
      ? exampleOf(schema)
      : { value: start.takes === "nothing" ? undefined : {}, problem: undefined },
  }));
}
