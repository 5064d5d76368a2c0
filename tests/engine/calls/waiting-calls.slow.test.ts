import { createMemoryEngine } from "../../../packages/core/src/testing/kit/memory-engine.ts";
import { waitingCallsContract } from "./waiting-calls.contract.ts";

waitingCallsContract(async (project) => {
  const engine = createMemoryEngine(project);
  return {
    client: engine.client,
    async until(condition) {
      for (let round = 0; round < 20; round += 1) {
        if (await condition()) return;
        await engine.advance(10);
      }
      throw new Error("the condition was not met");
    },
    async delayUntil(condition) {
      while (!condition()) await engine.clock.sleep(10);
    },
    async operate(subject, action) {
      engine.request({ machineId: "bill", subject, action, reason: "test", dryRun: false });
    },
    listCalls: async () => engine.database.effects.rows(),
    listLetterReasons: async () => (await engine.openLetters()).map(({ reason }) => reason),
    countPermits: async () => engine.database.permits.rows().length,
  };
});
