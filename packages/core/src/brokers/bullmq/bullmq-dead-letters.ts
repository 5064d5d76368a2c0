import { valueAt } from "../../kernel/json-pointer.ts";
import { checkUrl } from "../check-broker-options.ts";
import type { DeadLetterAdapter, DeadLetterReader, FailedMessage } from "../dead-letter-queue.ts";
import { BrokerAddressMissingError } from "../errors.ts";
import { bodyJson } from "../message-field.ts";
import { countOf, textOf, timeOf } from "../raw-headers.ts";
import { redisCommands } from "../redis-streams/redis-commands.ts";
import type { SendRedis } from "../redis-streams/redis-shard.ts";
import { waitUnlessAborted } from "../wait-unless-aborted.ts";
import { bullMqJobs, NAME } from "./bullmq-jobs.ts";

/** The failed jobs of a BullMQ queue on one Redis server; needs the packages `bullmq` and `ioredis`. */
export interface BullMqDeadLetterOptions {
  readonly url: string;
  readonly queue: string;
  /** BullMQ's key prefix; default `bull`. */
  readonly prefix?: string;
  /** A call that takes longer has failed; default 5,000. */
  readonly timeoutMs?: number;
}

const PAGE = 100;
/** Between scans of the failed set: at least this, and longer for a large set. */
const SCAN_MS = 1_000;
const SCAN_MS_PER_JOB = 0.5;

/** Scripts return flat lists with either client and protocol version. */
const FAILED_PAGE = "return redis.call('ZRANGE', KEYS[1], ARGV[1], ARGV[2], 'WITHSCORES')";
const FAILED_JOB = `
if not redis.call('ZSCORE', KEYS[1], ARGV[1]) then return {} end
return redis.call('HMGET', KEYS[2], 'data', 'name', 'opts', 'failedReason', 'stacktrace', 'atm', 'attemptsMade', 'timestamp', 'finishedOn', 'parentKey')`;

/**
 * Imports by scanning the failed set, which it does not change. A replay retries the job itself, with its attempts reset.
 *
 * @throws {InvalidConfigError} if the URL is not Redis
 */
export function bullMqDeadLetters(options: BullMqDeadLetterOptions): DeadLetterAdapter {
  const { url, queue, prefix = "bull", timeoutMs = 5_000 } = options;
  checkUrl("url", url, ["redis", "rediss"]);
  return () => {
    const { send, close } = redisCommands({ url, timeoutMs });
    const jobs = bullMqJobs({ url, queue, prefix, timeoutMs });
    const failed: FailedSet = { send, queue, key: (name) => `${prefix}:${queue}:${name}` };
    const inspect = async () => {
      if (Number(await send(["EXISTS", failed.key("meta"), failed.key("id")])) === 0)
        throw new BrokerAddressMissingError(NAME, `queue '${queue}' with prefix '${prefix}'`);
      return { messages: Number(await send(["ZCARD", failed.key("failed")])) };
    };
    return {
      kind: NAME,
      name: queue,
      leavesMessages: true,
      importEffect: "leaves jobs in the failed set",
      inspect,
      open: () => inspect().then(() => createReader(failed)),
      async planReplay(stored, destination) {
        const id = String(stored.properties.jobId);
        const current = destination === queue ? await findJob(failed, id) : undefined;
        // A queue that was emptied gives the same ids to other jobs.
        if (
          current === undefined ||
          current.message.properties.timestamp !== stored.properties.timestamp
        )
          throw new BrokerAddressMissingError(NAME, `failed job '${id}' of '${destination}'`);
        const isChanged = Buffer.compare(current.message.body, stored.body) !== 0;
        return {
          destination: `queue '${queue}'`,
          consumers: await jobs.countWorkers(),
          warnings: isChanged ? ["the job's data has changed since it was imported"] : [],
          message: current.message,
          send: () => jobs.retry(id),
        };
      },
      close: async () => void (await Promise.all([close(), jobs.close()])),
    };
  };
}

interface FailedSet {
  readonly send: SendRedis;
  readonly queue: string;
  readonly key: (name: string) => string;
}

/** Scans the whole set each time: its scores come from the workers' clocks, so a cursor could skip a job. */
function createReader(failed: FailedSet): DeadLetterReader {
  let lastScan = new Set<string>();
  let thisScan = new Set<string>();
  let rank = 0;
  let isAtEnd = false;
  return {
    async read(signal) {
      if (isAtEnd) {
        await waitUnlessAborted(Math.max(SCAN_MS, rank * SCAN_MS_PER_JOB), signal);
        [lastScan, thisScan, rank] = [thisScan, new Set(), 0];
      }
      if (signal.aborted) return [];
      const range = [String(rank), String(rank + PAGE - 1)];
      const reply = await failed.send(["EVAL", FAILED_PAGE, "1", failed.key("failed"), ...range]);
      const page = (reply as readonly Buffer[]).map(String);
      const ids = page.filter((id, at) => {
        if (at % 2 === 1) return false;
        const failure = `${id} ${page[at + 1]}`;
        thisScan.add(failure);
        return !lastScan.has(failure);
      });
      rank += page.length / 2;
      isAtEnd = page.length < 2 * PAGE;
      const jobs = await Promise.all(ids.map((id) => findJob(failed, id)));
      return jobs.filter((job) => job !== undefined);
    },
    ack: async () => undefined,
    close: async () => undefined,
  };
}

/** Undefined if the job is no longer in the failed set. */
async function findJob(
  { send, key, queue }: FailedSet,
  jobId: string,
): Promise<FailedMessage | undefined> {
  const reply = await send(["EVAL", FAILED_JOB, "2", key("failed"), key(jobId), jobId]);
  const [data, ...fields] = reply as readonly (Buffer | null)[];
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
    origin: queue,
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
      ...{ body: data, headers: {}, rawHeaders: [] },
      properties: { jobId, name, opts, timestamp, parentKey },
    },
  };
}
