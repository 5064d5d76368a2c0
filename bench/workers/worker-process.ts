/**
 * One worker process for `workers.ts` or `ingest.ts`. It notifies its parent once it is running, and exits when the
 * parent does.
 */
import { openBenchEngine } from "../contenders/bench-engine.ts";
import { benchProject } from "../contenders/bench-project.ts";

process.once("disconnect", () => process.exit());
const engine = await openBenchEngine(
  process.argv[2] ?? "",
  benchProject(async () => {}),
);
await engine.start();
process.send?.("running");
