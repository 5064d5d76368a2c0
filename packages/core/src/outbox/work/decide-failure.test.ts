import { describe, expect, it } from "vitest";
import { NonRetryableError, RetryAfterError } from "../../kernel/retry-errors.ts";
import { queueBench } from "../../testing/fixtures/outbox/queue-bench.ts";
import { RETRY_MS } from "../../testing/fixtures/outbox/relay-bench.ts";
import { MessageRejectedError } from "../errors.ts";
import { constantRetry } from "../retry/retry-strategies.ts";

const HOUR_MS = 3_600_000;

describe.each(["relay", "queue"] as const)("the error that fails a message in a %s", (kind) => {
  /** A consumer with two attempts, whose first message always fails. */
  function failing(error: unknown) {
    const bench = queueBench();
    bench.add(["bad", "next"], { key: "k" });
    const calls: unknown[] = [];
    const handle = ({ body }: { readonly body: unknown }) => {
      calls.push(body);
      if (body === "bad") throw error;
    };
    const retry = constantRetry({ delayMs: RETRY_MS, attemptsMax: 2 });
    const queue = bench.queue();
    queue.subscribe(["orders"], handle, { retry });
    const consumer = kind === "queue" ? queue : bench.relay({ publish: handle, retry });
    const drainAfter = (ms: number) => {
      bench.clock.advance(ms);
      return consumer.drain();
    };
    return { calls, drainAfter, letters: bench.outbox.letters };
  }

  it.each([new MessageRejectedError("bad address"), new NonRetryableError("bad address")])(
    "dead-letters it at once if it is a $name, and its key continues",
    async (error) => {
      const { calls, drainAfter, letters } = failing(error);
      await drainAfter(0);
      expect(calls).toEqual(["bad", "next"]);
      expect(letters()).toMatchObject([{ reason: "rejected", message: { attempts: 1 } }]);
    },
  );

  it.each([HOUR_MS, 5])("sets a delay of %i ms, and uses an attempt", async (retryAfterMs) => {
    const { calls, drainAfter, letters } = failing(new RetryAfterError("busy", { retryAfterMs }));
    await drainAfter(0);
    await drainAfter(retryAfterMs - 1);
    expect(calls).toEqual(["bad"]);
    await drainAfter(1);
    expect(calls).toEqual(["bad", "bad", "next"]);
    expect(letters()).toMatchObject([{ reason: "max_attempts" }]);
  });

  it("leaves the delay to the strategy if a Retry-After header is missing", async () => {
    const { calls, drainAfter } = failing(new RetryAfterError("busy", { retryAfter: null }));
    await drainAfter(0);
    await drainAfter(RETRY_MS - 1);
    expect(calls).toEqual(["bad"]);
    await drainAfter(1);
    expect(calls).toContain("next");
  });
});
