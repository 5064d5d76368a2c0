/** How long `verify` takes for a saga with parallel steps. `npx tsx bench/verify.ts` */
import { defineProject } from "../packages/core/src/projects/define-project.ts";
import { RetryPolicy } from "../packages/core/src/sagas/retry-policy.ts";
import { sagaBuilder } from "../packages/core/src/sagas/saga-builder.ts";
import { verifyProject } from "../packages/core/src/verify/verify-project.ts";

const service = async () => null;
const retry = new RetryPolicy({ maxAttempts: 3 });
const step = { invoke: service, compensate: service, timeoutMs: 1_000, retry };

// The widest saga comes first, so that it is timed before the JIT has warmed up, as in the CLI.
for (const width of [10, 5, 2]) {
  const steps = Object.fromEntries(Array.from({ length: width }, (_, at) => [`step${at}`, step]));
  const saga = sagaBuilder("wide").parallel("all", steps).step("last", step).machine();
  const project = defineProject({ name: "bench", machines: [saga] });
  const startedAt = performance.now();
  const cpuBefore = process.cpuUsage();
  const [result] = verifyProject(project);
  const { user, system } = process.cpuUsage(cpuBefore);
  const times = `${Math.round(performance.now() - startedAt)} ms, ${Math.round((user + system) / 1_000)} ms of CPU`;
  const search = result?.bounds.length === 0 ? "complete" : "bounded";
  console.log(`${width} parallel steps: ${search} search of ${result?.states} states in ${times}`);
}
