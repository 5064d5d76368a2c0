import { readFileSync } from "node:fs";
import { BaseSequencer, type TestSpecification } from "vitest/node";
import { needsOwnModules } from "./own-modules.ts";

/** Short files that run long suites. Vitest starts short files last, so the other workers would wait for these. */
const LONG_RUNNING = /(broker-faults|dead-letter-queue|engine-stores)(\.slow|\.soak)?\.int/;
/** Longer files go before {@link LONG_RUNNING}, whose brokers have short timeouts, because a run is busiest at its start. */
const SHORT_FILE_LENGTH_MAX = 4_000;

/** Orders each project's files so that workers keep their loaded modules, and finish together. */
export class FileOrder extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    return (await super.sort(files))
      .map((file) => ({ file, project: file.project.name, rank: rankOf(file.moduleId) }))
      .sort((a, b) => a.project.localeCompare(b.project) || a.rank - b.rank)
      .map(({ file }) => file);
  }
}

function rankOf(file: string): number {
  const text = readFileSync(file, "utf8");
  // Vitest replaces a worker process whenever the next file has another environment.
  if (text.includes("@vitest-environment")) return 0;
  if (needsOwnModules(file)) return 1;
  return text.length > SHORT_FILE_LENGTH_MAX || LONG_RUNNING.test(file) ? 2 : 3;
}
