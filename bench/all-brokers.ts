import { execFile } from "node:child_process";
import { loadavg } from "node:os";
import path from "node:path";
import { parseArgs, promisify } from "node:util";
import { BROKER_SERVERS, type BrokerServer } from "./brokering/broker-servers.ts";
import { describeProcessors, writeResults } from "./comparison/write-results.ts";

/**
 * Runs `brokers.ts` on every broker that the integration tests use: once steadily, and once as a soak test in which
 * consumers are constantly replaced. Writes `bench/results/<date>-brokers.json`, and exits with 1 if a run lost or
 * reordered an envelope.
 *
 *   node --import tsx bench/all-brokers.ts [--envelopes 100000] [--only redis,nats]
 */
const { values } = parseArgs({
  options: {
    envelopes: { type: "string", default: "100000" },
    only: { type: "string", default: BROKER_SERVERS.map(({ name }) => name).join() },
  },
});
const SCRIPT = path.join(import.meta.dirname, "brokers.ts");
const CREDENTIALS = { AWS_ACCESS_KEY_ID: "test", AWS_SECRET_ACCESS_KEY: "test" };
const runs = { steady: [], soak: ["--replace", "500"] } as const;
const run = promisify(execFile);

const measured: object[] = [];
const loadBefore = loadavg()[0];
for (const server of BROKER_SERVERS) {
  if (!values.only.split(",").includes(server.name)) continue;
  for (const [kind, options] of Object.entries(runs)) {
    const figures = await measure(server, options);
    console.log(`${server.name} ${kind}: ${JSON.stringify(figures)}`);
    measured.push({ server: server.name, standIn: server.standIn, run: kind, ...figures });
  }
}
const machine = { processors: describeProcessors(), node: process.version, loadBefore };
writeResults(new Date(), "brokers", { machine, measured });

/**
 * Run one measurement. If the broker is a stand-in, a new server is started for it. A failed measurement returns its
 * error instead of figures.
 */
async function measure(server: BrokerServer, options: readonly string[]): Promise<object> {
  const { url, close } = await server.open();
  const size = ["--envelopes", values.envelopes];
  if (server.keeps !== undefined) size.push("--at-once", String(server.keeps));
  const script = ["--import", "tsx", SCRIPT, url, ...size, ...options];
  try {
    const { stdout } = await run(process.execPath, script, {
      env: { ...CREDENTIALS, ...process.env },
    });
    return JSON.parse(stdout) as object;
  } catch (error) {
    process.exitCode = 1;
    const { stdout, stderr } = error as { readonly stdout?: string; readonly stderr?: string };
    return stdout ? (JSON.parse(stdout) as object) : { failed: stderr ?? String(error) };
  } finally {
    await close();
  }
}
