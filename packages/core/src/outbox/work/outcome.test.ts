import { expect, it } from "vitest";
import { createMessage } from "../../envelope/messages/message.ts";
import type { LogFields } from "../../kernel/logger.ts";
import { createMemoryOutbox } from "../../stores/memory/outbox/memory-outbox.ts";
import { MessageRejectedError } from "../errors.ts";
import { createOutboxQueue } from "../queue/outbox-queue.ts";
import { createOutboxRelay } from "../relay/outbox-relay.ts";

it.each(["relay", "queue"])(
  "a %s logs a rejected message's ids, attempts and error text",
  async (kind) => {
    const { add, storage } = createMemoryOutbox();
    const [id] = add([createMessage({ id: "o-1", topic: "orders", body: {} })]);
    const logged: unknown[] = [];
    const ignore = (): void => undefined;
    const error = (_: string, fields?: LogFields): void =>
      void logged.push(JSON.parse(JSON.stringify(fields)));
    const logger = { debug: ignore, info: ignore, warn: ignore, error };
    const reject = (): never => {
      throw new MessageRejectedError("refused, password=hunter2");
    };
    if (kind === "relay") await createOutboxRelay({ storage, logger, publish: reject }).drain();
    else {
      const queue = createOutboxQueue({ storage, logger });
      queue.subscribe(["orders"], reject);
      await queue.drain();
    }
    expect(logged).toMatchObject([
      {
        id,
        messageId: "o-1",
        attempts: 1,
        reason: "rejected",
        errorText: expect.stringContaining("refused"),
      },
    ]);
    expect(logged).not.toMatchObject([{ errorText: expect.stringContaining("hunter2") }]);
  },
);

it("dead-letters a message whose publish throws a value that has no text", async () => {
  const { add, storage, letters } = createMemoryOutbox();
  add([createMessage({ topic: "orders", body: {} })]);
  const publish = () => Promise.reject(Object.create(null));
  await createOutboxRelay({ storage, publish, attemptsMax: 1 }).drain();
  expect(letters()).toMatchObject([{ reason: "max_attempts" }]);
});
