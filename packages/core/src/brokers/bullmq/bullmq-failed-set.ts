import { valueAt } from "../../kernel/json-pointer.ts";
import { sleep } from "../../kernel/wait.ts";
import type { DeadLetterReader, FailedMessage } from "../dead-letter-queue.ts";
import { BrokerNotReadyError } from "../errors.ts";
import { bodyJson } from "../message-field.ts";
import { countOf, textOf, timeOf } from "../raw-headers.ts";
import { evaluate, NAME, type QueueKeys } from "./bullmq-keys.ts";

const PAGE = 100;
/** Minimum interval between scans of the failed set. The actual interval grows with the size of the set. */
const MIN_SCAN_INTERVAL_MS = 1_000;
const SCAN_MS_PER_JOB = 0.5;

const FAILED_PAGE = "return redis.call('ZRANGE', KEYS[1], ARGV[1], ARGV[2], 'WITHSCORES')";
const FAILED_JOB = `
if not redis.call('ZSCORE', KEYS[1], ARGV[1]) then return {} end
if redis.call('EXISTS', KEYS[2]) == 0 then return {} end
return redis.call('HMGET', KEYS[2], 'data', 'name', 'opts', 'failedReason', 'stacktrace', 'atm', 'attemptsMade', 'timestamp', 'finishedOn', 'parentKey')`;

/**
 * Create a reader that scans the whole failed set each time. A cursor could skip a job, because the set's scores come
 * from the workers' clocks.
 */
export function createFailedReader(failed: QueueKeys): DeadLetterReader {
  let lastScan = new Set<string>();
  let thisScan = new Set<string>();
  let rank = 0;
  let isAtEnd = false;
  return {
    async read(signal) {
      if (isAtEnd) {
        await sleep(Math.max(MIN_SCAN_INTERVAL_MS, rank * SCAN_MS_PER_JOB), { signal });
        [lastScan, thisScan, rank] = [thisScan, new Set(), 0];
      }
      if (signal.aborted) return [];
      const range = [String(rank), String(rank + PAGE - 1)];
      const reply = await evaluate(failed, FAILED_PAGE, ["failed"], range);
      const page = reply.map(String);
      const ids = page.filter((id, at) => {
        if (at % 2 === 1) return false;
        const failure = `${id} ${page[at + 1]}`;
        thisScan.add(failure);
        return !lastScan.has(failure);
      });
      rank += page.length / 2;
      isAtEnd = page.length < 2 * PAGE;
      const jobs = await Promise.all(ids.map((id) => findFailedJob(failed, id)));
      return jobs.filter((job) => job !== undefined);
    },
    ack: async () => undefined,
    close: async () => undefined,
  };
}

/** Read a failed job; undefined if it is no longer in the failed set. */
export async function findFailedJob(
  keys: QueueKeys,
  jobId: string,
): Promise<FailedMessage | undefined> {
  const [data, ...fields] = await evaluate(keys, FAILED_JOB, ["failed", jobId], [jobId]);
  // The fields are private to BullMQ. A hash with only some of them is what remains of a removed job.
  if (!data && fields.length > 0 && fields.every((field) => !field))
    throw new BrokerNotReadyError(
      NAME,
      `failed job '${jobId}' has none of the fields of BullMQ 5 and 6, so it cannot be imported`,
    );
  if (!data) return undefined;
  const [name, opts, reason, stacks = "", atm, attemptsMade, timestamp, finishedOn, parentKey] =
    fields.map(textOf);
  const traces = bodyJson(Buffer.from(stacks));
  const stack = Array.isArray(traces)
    ? textOf(valueAt(traces, `/${traces.length - 1}`))
    : undefined;
  return {
    id: `${jobId} ${finishedOn}`,
    key: `${jobId} ${timestamp}`,
    origin: keys.queue,
    error: {
      name: /^([\w.$]+): /.exec(stack ?? "")?.[1] ?? "Error",
      message: reason ?? "no message recorded",
      stack,
    },
    attempts: countOf(atm ?? attemptsMade),
    failedAt: timeOf(Number(finishedOn)),
    type: name,
    messageId: jobId,
    message: {
      body: data,
      headers: {},
      rawHeaders: [],
      properties: { jobId, name, opts, timestamp, parentKey },
    },
  };
}
