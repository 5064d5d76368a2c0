import { textOf } from "../arguments.ts";
import type { Command } from "../command.ts";
import { getDatabaseUrl } from "../database-url.ts";
import { UsageError } from "../errors.ts";

/** `sagascope worker` */
export const worker: Command = {
  summary: "Run the project's machines, effects and timers until stopped.",
  usage: "[--health-port N]",
  options: { "health-port": { type: "string" } },
  help: { "health-port": "serve /livez and /readyz on this port (or SAGASCOPE_HEALTH_PORT)" },
  run: async (invocation) => {
    const healthPort =
      portOf(textOf(invocation.options, "health-port")) ?? invocation.env.healthPort;
    const { runWorker } = await import("../../services/worker/run-worker.ts");
    const databaseUrl = getDatabaseUrl(invocation);
    await runWorker({ ...invocation.env, databaseUrl, healthPort }, invocation.signal);
  },
};

function portOf(text: string | undefined): number | undefined {
  if (text === undefined) return undefined;
  if (/^\d+$/.test(text) && Number(text) <= 65_535) return Number(text);
  throw new UsageError(`--health-port must be an integer from 0 to 65535, got '${text}'`);
}
