import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { secondsOf } from "../server-cpu.ts";

/** Non-default ports, to avoid any Restate that is already running on this machine. */
export const INGRESS = "127.0.0.1:28080";
export const ADMIN = "127.0.0.1:29070";
const NODES = "127.0.0.1:25122";

/**
 * Start Restate on the loopback interface, with an empty folder and its default durability. It becomes ready a few
 * seconds later.
 */
export async function startRestate(program: string) {
  const folder = await mkdtemp(join(tmpdir(), "restate-"));
  const child = spawn(program, ["--base-dir", folder, "--node-name", "bench"], {
    stdio: ["ignore", "ignore", "inherit"],
    env: {
      RESTATE_DISABLE_TELEMETRY: "true",
      RESTATE_LOG_FILTER: "error",
      RESTATE_BIND_ADDRESS: NODES,
      RESTATE_ADVERTISED_ADDRESS: `http://${NODES}`,
      RESTATE_ADMIN__BIND_ADDRESS: ADMIN,
      RESTATE_INGRESS__BIND_ADDRESS: INGRESS,
    },
  });
  await once(child, "spawn");
  const ended = once(child, "exit");
  process.once("exit", () => child.kill("SIGKILL"));
  return {
    cpuSeconds: async () => secondsOf(child.pid ?? 0),
    async stop() {
      child.kill("SIGKILL");
      await ended;
      await rm(folder, { recursive: true });
    },
  };
}
