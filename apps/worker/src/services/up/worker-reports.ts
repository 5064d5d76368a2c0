import { z } from "zod";
import { CannotStartError, PartEndedError } from "./errors.ts";
import type { Outcome } from "./supervise.ts";

const reportSchema = z.union([
  z.strictObject({ notice: z.string() }),
  z.strictObject({ refusal: z.string() }),
]);

/** Sent by a worker: a line to print, or the reason why it refuses to start. */
export type WorkerReport = z.infer<typeof reportSchema>;

/** Handles the reports that workers send to `up` and `dev`. */
export interface WorkerReports {
  /**
   * Handle a worker's IPC message: print each notice once, and remember a refusal for `errorOf`. Other messages are
   * ignored.
   */
  receive(message: unknown): void;
  /** The error to report for a crashed part that will not be restarted. */
  errorOf(crash: Extract<Outcome, { kind: "crashed" }>): Error;
}

export function createWorkerReports(note: (text: string) => void): WorkerReports {
  const printed = new Set<string>();
  let refusal: string | undefined;
  return {
    receive(message) {
      const { data } = reportSchema.safeParse(message);
      if (data === undefined) return;
      if ("refusal" in data) refusal = data.refusal;
      else if (!printed.has(data.notice)) {
        printed.add(data.notice);
        note(data.notice);
      }
    },
    errorOf: ({ part, how, deaths }) =>
      part === "worker" && deaths === 1 && refusal !== undefined
        ? new CannotStartError(`the worker refused to start: ${refusal}`)
        : new PartEndedError(part, how, deaths),
  };
}
