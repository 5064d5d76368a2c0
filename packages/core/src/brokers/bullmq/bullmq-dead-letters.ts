import type { RawMessage } from "../../envelope/messages/raw-message.ts";
import { checkUrl } from "../check-broker-options.ts";
import type { DeadLetterAdapter } from "../dead-letter-queue.ts";
import { BrokerAddressMissingError, BrokerRefusedError } from "../errors.ts";
import { bodyJson } from "../message-field.ts";
import { redisCommands } from "../redis-streams/redis-commands.ts";
import { createFailedReader, findFailedJob } from "./bullmq-failed-set.ts";
import { findJobStates, findUnfinished } from "./bullmq-job-states.ts";
import { bullMqJobs } from "./bullmq-jobs.ts";
import { type JobIdentity, NAME, type QueueKeys } from "./bullmq-keys.ts";
import { checkBullMqPermissions } from "./bullmq-permissions.ts";
import { checkFlow, retryJob } from "./bullmq-retry.ts";

/** The failed jobs of a BullMQ queue on one Redis server; needs the packages `bullmq` and `ioredis`. */
export interface BullMqDeadLetterOptions {
  /** The Redis server's URL. */
  readonly url: string;
  /** The BullMQ queue's name, without the prefix. */
  readonly queue: string;
  /** BullMQ's key prefix; default `bull`. */
  readonly prefix?: string;
  /** Timeout of each call; default 5,000. */
  readonly timeoutMs?: number;
}

/**
 * A dead-letter adapter for BullMQ. It imports by scanning the failed set, which it does not change. A replay retries
 * the job itself, with its attempts reset.
 *
 * @throws {InvalidConfigError} if the URL is not a Redis URL
 */
export function bullMqDeadLetters(options: BullMqDeadLetterOptions): DeadLetterAdapter {
  const { url, queue, prefix = "bull", timeoutMs = 5_000 } = options;
  checkUrl("BullMQ", url, ["redis", "rediss"]);
  return () => {
    const { send, close } = redisCommands({ url, timeoutMs });
    const keys: QueueKeys = { send, queue, key: (name) => `${prefix}:${queue}:${name}` };
    const jobs = bullMqJobs(keys, { url, prefix, timeoutMs });
    const inspect = async () => {
      if (Number(await send(["EXISTS", keys.key("meta"), keys.key("id")])) === 0)
        throw new BrokerAddressMissingError(NAME, `queue '${queue}' with prefix '${prefix}'`);
      return { messages: Number(await send(["ZCARD", keys.key("failed")])) };
    };
    return {
      kind: NAME,
      name: queue,
      leavesMessages: true,
      countsImported: true,
      importEffect: "leaves jobs in the failed set",
      inspect,
      checkPermissions: () => checkBullMqPermissions(keys),
      open: () => inspect().then(() => createFailedReader(keys)),
      async findStates(messages) {
        const states = await findJobStates(keys, messages.map(identityOf));
        await inspect(); // check that the queue exists, because an empty or wrong server would make every job look deleted
        return states;
      },
      async planReplay(given, destination, _marker, { isEdited = false, original } = {}) {
        const job = identityOf(given);
        const current = destination === queue ? await findFailedJob(keys, job.id) : undefined;
        if (current === undefined || identityOf(current.message).timestamp !== job.timestamp)
          throw new BrokerAddressMissingError(NAME, `failed job '${job.id}' of '${destination}'`);
        if (isEdited && bodyJson(given.body) === undefined)
          throw new BrokerRefusedError(NAME, "a job's data must be JSON");
        const isChanged = Buffer.compare(current.message.body, given.body) !== 0;
        const isOriginal = original && Buffer.compare(original.body, given.body) === 0;
        const change = isEdited
          ? `the ${isOriginal ? "original" : "edit"} replaces the job's data in Redis`
          : "the job's data has changed since it was imported";
        const data = isEdited ? Buffer.from(given.body).toString() : undefined;
        // A paused queue's workers stay connected.
        const isPaused = Number(await send(["HEXISTS", keys.key("meta"), "paused"])) === 1;
        return {
          destination: `queue '${queue}'`,
          consumers: isPaused ? 0 : await jobs.countWorkers(),
          warnings: [
            ...(isPaused ? [`queue '${queue}' is paused`] : []),
            ...(isChanged ? [change] : []),
            ...(await checkFlow(keys, job)),
          ],
          position: () => job.id,
          sourceBody: current.message.body,
          message: isEdited ? { ...current.message, body: given.body } : current.message,
          send: () => retryJob(keys, jobs, job, data),
        };
      },
      findUnprocessed: (id) => findUnfinished(keys, String(id)),
      close: async () => void (await Promise.all([close(), jobs.close()])),
    };
  };
}

function identityOf({ properties }: RawMessage): JobIdentity {
  return { id: String(properties.jobId), timestamp: String(properties.timestamp) };
}
