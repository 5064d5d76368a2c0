import { spawn } from "node:child_process";
import { once } from "node:events";
import path from "node:path";
import { freePort } from "@sagascope/core/internal/testing";

const ROOT = path.resolve(import.meta.dirname, "../..");

type ProbeName = "startupProbe" | "livenessProbe" | "readinessProbe";

/** The fields of a Kubernetes container that decide how its process runs. */
export interface Container
  extends Partial<Record<ProbeName, { httpGet: { path: string; port: string } }>> {
  readonly args: readonly string[];
  readonly env: readonly { name: string; value: string }[];
  readonly envFrom: readonly { secretRef: { name: string } }[];
  readonly ports?: readonly { name: string; containerPort: number }[];
}

/** A container's command, running as an ordinary process. */
export interface RunningContainer {
  /** Resolves to the process's exit code and output. */
  readonly ended: Promise<{ readonly code: number | null; readonly output: string }>;
  /** The HTTP status of a probe; undefined if nothing is listening. */
  probe(name: ProbeName): Promise<number | undefined>;
  signal(name: NodeJS.Signals): void;
}

/**
 * Run a container's command in the starter project, with only the container's environment. It listens on a free
 * loopback port instead of its declared port.
 */
export async function runContainer(
  container: Container,
  readSecret: (name: string) => Promise<Record<string, string>>,
  dataDir: string,
): Promise<RunningContainer> {
  const [declared] = container.ports ?? [];
  const port = await freePort();
  const secrets = await Promise.all(
    container.envFrom.map((from) => readSecret(from.secretRef.name)),
  );
  const env = Object.assign(
    { PATH: process.env.PATH, SAGASCOPE_DATA: dataDir },
    ...secrets,
    Object.fromEntries(container.env.map(({ name, value }) => [name, value])),
    { HOST: "127.0.0.1", SAGASCOPE_HEALTH_HOST: "127.0.0.1" },
  );
  const args = container.args.map((arg) =>
    arg === `${declared?.containerPort}` ? `${port}` : arg,
  );
  const child = spawn(process.execPath, [`${ROOT}/apps/worker/bin/sagascope.mjs`, ...args], {
    cwd: `${ROOT}/templates/starter`,
    env,
  });
  let output = "";
  for (const stream of [child.stdout, child.stderr])
    stream.on("data", (chunk) => {
      output += chunk;
    });
  return {
    ended: once(child, "close").then(([code]) => ({ code, output })),
    signal: (name) => void child.kill(name),
    async probe(name) {
      const target = container[name]?.httpGet;
      if (!target || target.port !== declared?.name) throw new Error(`${name} names no port`);
      if (child.exitCode !== null) throw new Error(`the process ended: ${output}`);
      const response = await fetch(`http://127.0.0.1:${port}${target.path}`).catch(() => undefined);
      await response?.body?.cancel();
      return response?.status;
    },
  };
}
