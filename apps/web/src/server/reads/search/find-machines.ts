import type { PrismaClient } from "@sagascope/database";
import { paths } from "@/lib/paths.ts";
import type { SearchHit } from "./search-hit.ts";
import { escapeLike } from "./subject-patterns.ts";

/** Machines whose name contains the text. There are few, so a scan is fine. */
export async function findMachines(
  prisma: PrismaClient,
  text: string,
  limit: number,
): Promise<SearchHit[]> {
  const machines = await prisma.machine.findMany({
    where: { machineId: { contains: escapeLike(text), mode: "insensitive" } },
    select: { machineId: true, registeredAt: true, machineVersion: { select: { version: true } } },
    orderBy: { machineId: "asc" },
    take: limit,
  });
  return machines.map(({ machineId, machineVersion }) => ({
    kind: "machine",
    id: machineId,
    title: machineId,
    subtitle: `machine, version ${machineVersion.version}`,
    href: paths.machine(machineId),
    exact: machineId.toLowerCase() === text.toLowerCase(),
    at: undefined,
  }));
}
