import { locateProject } from "../../services/up/locate-project.ts";
import { portOf, textOf } from "../arguments.ts";
import type { Command } from "../command.ts";
import { getDatabaseUrl } from "../database-url.ts";

/** `sagascope worker` */
export const worker: Command = {
  summary: "Run the project's machines, effects and timers until stopped.",
  usage: "[--project FILE] [--health-port N]",
  options: { project: { type: "string" }, "health-port": { type: "string" } },
  help: {
    project: "the project file (SAGASCOPE_PROJECT, or sagascope.config.ts)",
    "health-port": "serve /livez and /readyz on this port (or SAGASCOPE_HEALTH_PORT)",
  },
  run: async (invocation) => {
    const { options, env, cwd, signal } = invocation;
    const healthPort = portOf(options, "health-port") ?? env.healthPort;
    const databaseUrl = getDatabaseUrl(invocation);
    const project = locateProject({ named: textOf(options, "project") ?? env.project, cwd });
    const { runWorker } = await import("../../services/worker/run-worker.ts");
    const { checkProject } = await import("../../services/worker/check-project.ts");
    const loaded = await checkProject(project);
    const { ANNOUNCE_DRAINS_VARIABLE } = await import("../../services/up/drain-notice.ts");
    const announcesDrains = invocation.variables[ANNOUNCE_DRAINS_VARIABLE] === "1";
    await runWorker(loaded, { ...env, databaseUrl, healthPort, announcesDrains }, signal);
  },
};
