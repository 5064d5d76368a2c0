import { TIMER_MAX_MS } from "../../client/answer-poller.ts";
import type { AnswerStore } from "../../client/answer-store.ts";
import type { Settling } from "../../client/client-store.ts";
import { isSaga } from "../../client/instance-outcome.ts";
import { subjectWorkKey } from "../../dead-letters/envelope-work-key.ts";
import { waitAtMost } from "../../kernel/wait.ts";
import { answerScope, REFUSAL_RESOLUTION } from "../../ports/stored-answer.ts";
import { resolveLetter } from "../../stores/memory/commit/write-letters.ts";
import { keyOf } from "../../stores/memory/table.ts";
import type { DrivenEngine } from "./driven-engine.ts";

/** {@link AnswerStore} for an in-memory engine. */
export function memoryAnswerStore({ database: db, lanes }: DrivenEngine): AnswerStore {
  return {
    readAnswers: async (requests) =>
      requests.map(({ key, answerId }) => {
        const row = db.receipts.get(keyOf(answerScope(key), answerId));
        if (row !== undefined) return JSON.parse(row.result);
        const hasDelivery = db.deliveries
          .rows()
          .some(({ sink, subject }) => sink === key.machineId && subject === key.subject);
        return hasDelivery ? undefined : { status: "pending" };
      }),

    async resolveRefusal({ machineId, subject }, { workKey, eventType, reason }) {
      const letter = db.letters
        .rows()
        .find(
          (row) =>
            [workKey, subjectWorkKey(workKey, subject)].includes(row.workKey) &&
            row.consumer === machineId &&
            row.subject === subject,
        );
      if (letter?.eventType !== eventType || letter.reason !== reason) return;
      db.transaction(() =>
        resolveLetter(db, { letterId: letter.id, resolution: REFUSAL_RESOLUTION }),
      );
    },

    async isCompletedSaga(key) {
      const instance = (await lanes.load([key], [])).instance(key);
      return instance?.phase === "completed" && isSaga(instance.snapshot);
    },
  };
}

/**
 * {@link Settling.waitForAnswer} for an in-memory engine, which handles its envelopes without advancing time. `waitMs` is
 * real time, and ends only a wait behind another run, or in an engine that never becomes quiet.
 */
export function drivenAnswers(engine: DrivenEngine, store: AnswerStore): Settling["waitForAnswer"] {
  return async (request, waitMs) => {
    const endsAtMs = performance.now() + waitMs;
    for (;;) {
      const hadWork = await waitAtMost(Math.min(waitMs, TIMER_MAX_MS), engine.runEnvelopes());
      const [answer] = await store.readAnswers([request]);
      if (answer !== undefined || !hadWork || performance.now() >= endsAtMs) return answer;
    }
  };
}
