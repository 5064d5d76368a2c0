// An application that embeds a worker, and passes it to its client. It starts the orders that its parent process sends.
import process from "node:process";
import { startWorker } from "../../apps/worker/src/services/worker/embedded-worker.ts";
import { createClient } from "../../packages/core/src/stores/create-client.ts";
import project from "./fault-project.ts";

export interface StartRequest {
  readonly machineId: string;
  readonly subject: string;
  readonly input: unknown;
  readonly priority: "high" | "low" | undefined;
}

/** What the client told the application about a request. */
export type Answer = Pick<StartRequest, "machineId" | "subject"> &
  ({ readonly kind: "started" } | { readonly kind: "result"; readonly output: unknown });

const worker = await startWorker(project, { databaseUrl: process.env.DATABASE_URL });
const client = createClient({ worker });
const answer = (message: Answer): void => void process.send?.(message);

process.on("message", async ({ machineId, subject, input, priority }: StartRequest) => {
  try {
    await client.start(machineId, subject, input, { priority });
    answer({ kind: "started", machineId, subject });
    const output = await client.result(machineId, subject, { timeoutMs: 600_000 });
    answer({ kind: "result", machineId, subject, output });
  } catch (error) {
    process.stdout.write(`${subject}: ${error}\n`);
  }
});
process.once("SIGTERM", () => worker.stop().then(() => process.exit(0)));
process.once("disconnect", () => process.exit(1));
