import { expect, it } from "vitest";
import type { DeadLetterQueue, FailedMessage } from "../brokers/dead-letter-queue.ts";
import { createLetterCapture } from "../dead-letters/redacting-capture.ts";
import { systemClock } from "../kernel/clock.ts";
import { silentLogger } from "../kernel/logger.ts";
import { generateSealKey, parseSealKeys } from "../kernel/seal/seal-key-ring.ts";
import { defineProject } from "../projects/define-project.ts";
import { importDeadLetters } from "./import-dead-letters.ts";

it("an import commits a batch in parts that fit its byte budget, and acknowledges it after the last", async () => {
  const backlog = [10, 10, 10, 50, 1, 1].map(
    (bytes, n): FailedMessage => ({
      messageId: String(n),
      error: { name: "Error", message: "failed" },
      message: { body: Buffer.alloc(bytes, "x"), headers: {}, rawHeaders: [], properties: {} },
    }),
  );
  const steps: string[] = [];
  const stopped = new AbortController();
  const queue: DeadLetterQueue = {
    kind: "memory",
    name: "failed",
    importEffect: "removes messages",
    inspect: async () => ({}),
    open: async () => ({
      read: async () => backlog.splice(0),
      async ack() {
        steps.push("ack");
        stopped.abort();
      },
      close: async () => undefined,
    }),
    planReplay: () => Promise.reject(new Error("not replayed")),
    close: async () => undefined,
  };
  const project = defineProject({ name: "shop", topics: ["events"], machines: [], routes: [] });

  await importDeadLetters(
    {
      project: project.name,
      source: { name: "failed", adapter: () => queue },
      queue,
      lanes: {
        async commit(commits) {
          for (const { deadLetters } of commits)
            steps.push(deadLetters.map(({ envelopeId }) => envelopeId).join());
          return { effects: [], hasDeliveries: false };
        },
      },
      capture: createLetterCapture(project, parseSealKeys(`k1:${generateSealKey()}`)),
      clock: systemClock,
      logger: silentLogger,
      outcomes: { worked() {}, failed: () => stopped.abort(), stoodBy() {}, expired() {} },
      bytesMax: 25,
    },
    stopped.signal,
  );

  expect(steps).toEqual(["0,1", "2", "3", "4,5", "ack"]);
});
