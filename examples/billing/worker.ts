import { startWorker } from "sagascope/worker";
import project from "./sagascope.config.ts";

const worker = await startWorker(project, {
  databaseUrl: process.env.DATABASE_URL,
  migrate: false,
});
for (const signal of ["SIGINT", "SIGTERM"]) process.once(signal, () => void worker.stop());
console.log("billing worker started");
await worker.stopped;
