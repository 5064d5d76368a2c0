/** One worker of `workers.ts` or `ingest.ts`. It reports once it runs, and exits with its parent. */
import { openBenchEngine } from "../contenders/bench-engine.ts";
import { benchProject } from "../contenders/bench-project.ts";

process.once("disconnect", () => process.exit());
const engine = await openBenchEngine(
  process.argv[2] ?? "",
  benchProject(async () => {}),
);
await engine.start();
process.send?.("running");
