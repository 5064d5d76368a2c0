import {
  listInputs,
  listStalledWork,
  type StalledWork,
  waitAtMost,
} from "@sagascope/core/internal";
import { fromPrisma } from "@sagascope/core/postgres";
import type { PrismaClient } from "@sagascope/database";
import type { SchemaDifference } from "@sagascope/database/schema-check";
import { countWorkersAlive } from "../reads/workers/count-workers-alive.ts";

/** The health of the deployment: the console, a database with this version's schema, and a worker. */
export type Health =
  | {
      /** `degraded`: everything runs, but due work is not moving, or a source or an intake cannot be read. */
      readonly status: "ok" | "degraded";
      readonly stalled?: readonly StalledWork[];
      /**
       * How many dead-letter sources and intakes cannot be read; absent if none. Their names are omitted because the
       * endpoint is public.
       */
      readonly failingInputs?: number;
      readonly database: "ok";
      readonly worker: { readonly alive: number };
      readonly schema: SchemaHealth;
    }
  | {
      readonly status: "unavailable";
      readonly missing: "database" | "schema" | "worker";
      readonly database: "ok" | "unreachable";
      readonly worker: { readonly alive: number };
      readonly schema?: SchemaHealth;
    };

/** How the database differs from the schema that this version's migrations create. */
export interface SchemaHealth {
  readonly differences: readonly SchemaDifference[];
}

export interface HealthSources {
  readonly prisma: PrismaClient;
  readonly findDifferences: () => Promise<readonly SchemaDifference[]>;
}

const TIMEOUT_MS = 2_000; // kept short, because health probes time out soon after 2 s

/**
 * Check the schema and the live workers. A database that does not respond within 2 s counts as unreachable. A missing
 * schema object is an outage. Other differences are only listed, since a newer worker may already have migrated.
 */
export async function checkHealth(
  { prisma, findDifferences }: HealthSources,
  timeoutMs: number = TIMEOUT_MS,
): Promise<Health> {
  const read = async () => {
    const differences = await findDifferences();
    // The worker table itself may be missing, so report the schema without counting workers.
    const alive = differences.some(isMissing) ? 0 : await countWorkersAlive(prisma);
    return { differences, alive };
  };
  const answer = await waitAtMost(timeoutMs, read()).catch(() => undefined);
  if (answer === undefined) {
    return {
      status: "unavailable",
      missing: "database",
      database: "unreachable",
      worker: { alive: 0 },
    };
  }
  const { alive, differences } = answer;
  const common = { database: "ok", worker: { alive }, schema: { differences } } as const;
  if (differences.some(isMissing)) return { status: "unavailable", missing: "schema", ...common };
  if (alive === 0) return { status: "unavailable", missing: "worker", ...common };
  // Ignore timeouts here. A lock that stalls the workers can block these queries too, but does not make the console
  // unavailable.
  const sql = fromPrisma(prisma);
  const [stalled, inputs = []] = await Promise.all([
    waitAtMost(timeoutMs, listStalledWork(sql)).catch(() => undefined),
    waitAtMost(timeoutMs, listInputs(sql)).catch(() => undefined),
  ]);
  const failingInputs = inputs.filter(
    ({ failingMs, state }) => failingMs !== null || state === "no-worker",
  ).length;
  if (failingInputs > 0) return { status: "degraded", stalled, failingInputs, ...common };
  if (stalled?.length !== 0) return { status: "degraded", stalled, ...common };
  return { status: "ok", ...common };
}

function isMissing({ kind }: SchemaDifference): boolean {
  return kind === "missing";
}
