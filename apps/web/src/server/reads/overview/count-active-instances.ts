import { PAUSED_DUE_AT } from "@sagascope/core/internal";
import type { PrismaClient } from "@sagascope/database";

export interface ActiveCount {
  readonly machineId: string;
  readonly inFlight: number;
  readonly compensating: number;
  /** Instances with a service call in flight. */
  readonly calling: number;
}

export async function countActiveInstances(prisma: PrismaClient): Promise<ActiveCount[]> {
  const [phases, calls] = await Promise.all([
    prisma.instance.groupBy({
      by: ["machineId", "phase"],
      where: { status: "active" },
      _count: { _all: true },
    }),
    prisma.effect.groupBy({
      by: ["machineId", "subject"],
      // Leaves out the calls in a limit's queue, and a forEach that only waits for its items.
      where: {
        status: "pending",
        dueAt: { lt: PAUSED_DUE_AT },
        OR: [{ queue: "" }, { leasedBy: { not: null } }],
      },
      orderBy: { machineId: "asc" },
      take: CALLS_MAX,
    }),
  ]);
  const machines = [...new Set(phases.map(({ machineId }) => machineId))];
  return machines.map((machineId) => {
    const own = phases.filter((row) => row.machineId === machineId);
    return {
      machineId,
      inFlight: sum(own),
      compensating: sum(own.filter((row) => row.phase === "compensating")),
      calling: calls.filter((row) => row.machineId === machineId).length,
    };
  });
}

const CALLS_MAX = 50_000; // the most pending calls read; reaching the limit only skews the proportions of a bar chart

function sum(rows: readonly { readonly _count: { readonly _all: number } }[]): number {
  return rows.reduce((total, row) => total + row._count._all, 0);
}
