import { loadExtra } from "../../kernel/load-extra.ts";
import { withinTime } from "../../kernel/within-time.ts";
import { BrokerAddressMissingError } from "../errors.ts";
import { createReconnecting } from "../reconnecting.ts";

/** The system's name in errors and logs. */
export const NAME = "bullmq";

/** The part of BullMQ's `Queue` that is used. */
interface Queue {
  on(event: "error", hear: () => void): unknown;
  getWorkersCount(): Promise<number>;
  getJob(
    id: string,
  ): Promise<{ retry(state: "failed", options: object): Promise<void> } | undefined>;
  close(): Promise<void>;
}

/** What needs BullMQ's own code. */
export interface BullMqJobs {
  /** Undefined if the server does not allow `CLIENT LIST`. */
  countWorkers(): Promise<number | undefined>;
  /** `job.retry()` also restores a parent's dependencies and wakes workers. */
  retry(id: string): Promise<void>;
  close(): Promise<void>;
}

/** Not a literal, so that bundlers and type checks do not need the package. */
const PACKAGE: string = "bullmq";

/** See {@link BullMqJobs}. Connects on first use. */
export function bullMqJobs(settings: {
  readonly url: string;
  readonly queue: string;
  readonly prefix: string;
  readonly timeoutMs: number;
}): BullMqJobs {
  const { url, prefix, timeoutMs } = settings;
  const queues = createReconnecting<Queue>({
    broker: NAME,
    async open() {
      const loaded = await loadExtra(
        PACKAGE,
        () =>
          import(/* webpackIgnore: true */ /* turbopackIgnore: true */ /* @vite-ignore */ PACKAGE),
      );
      const queue: Queue = new (loaded.Queue ?? loaded.default.Queue)(settings.queue, {
        prefix,
        skipMetasUpdate: true, // the queue's settings belong to its owner
        connection: { url, retryStrategy: () => null },
      });
      queue.on("error", () => undefined); // the call rejects as well
      return queue;
    },
    close: (queue) => queue.close(),
    isAnswer: (error) => error instanceof BrokerAddressMissingError,
    isDenied: () => false,
  });
  const use = <Result>(act: (queue: Queue) => Promise<Result>) =>
    queues.use((queue) => withinTime({ timeoutMs }, () => act(queue)));
  return {
    countWorkers: () => use((queue) => queue.getWorkersCount().catch(() => undefined)),
    retry: (id) =>
      use(async (queue) => {
        const job = await queue.getJob(id);
        if (job === undefined) throw new BrokerAddressMissingError(NAME, `failed job '${id}'`);
        await job.retry("failed", { resetAttemptsMade: true, resetAttemptsStarted: true });
      }),
    close: queues.close,
  };
}
