import querystring from "node:querystring";
import { loadExtra } from "../../kernel/load-extra.ts";
import { withinTime } from "../../kernel/within-time.ts";
import { BrokerAddressMissingError, BrokerRefusedError } from "../errors.ts";
import { countOf, textOf } from "../raw-headers.ts";
import { createReconnecting } from "../reconnecting.ts";
import { NAME, type QueueKeys } from "./bullmq-keys.ts";

/** The part of BullMQ's `Queue` that is used. */
interface Queue {
  on(event: "error", hear: () => void): unknown;
  getWorkers(): Promise<readonly unknown[]>;
  getJob(id: string): Promise<Job | undefined>;
  close(): Promise<void>;
}

interface Job {
  readonly attemptsMade: number;
  retry(state: "failed"): Promise<void>;
}

/** The operations that need the `bullmq` package. */
export interface BullMqJobs {
  connect(): Promise<void>;
  /** The number of the queue's workers; undefined if the server does not allow `CLIENT LIST`. */
  countWorkers(): Promise<number | undefined>;
  /**
   * Retry a failed job with BullMQ's own `job.retry()`, which matches the installed version's data structures and wakes
   * workers.
   */
  retry(id: string): Promise<void>;
  close(): Promise<void>;
}

/** The package name is a variable, so that bundlers and type checks do not need the package. */
const PACKAGE: string = "bullmq";

/** Create the operations for a queue. They connect on first use. */
export function bullMqJobs(
  keys: QueueKeys,
  settings: {
    readonly url: string;
    readonly prefix: string;
    readonly timeoutMs: number;
  },
): BullMqJobs {
  const { url, prefix, timeoutMs } = settings;
  const queues = createReconnecting<Queue>({
    broker: NAME,
    async open() {
      const loaded = await loadExtra(
        PACKAGE,
        () =>
          import(/* webpackIgnore: true */ /* turbopackIgnore: true */ /* @vite-ignore */ PACKAGE),
      );
      const maxLen = countOf(await keys.send(["HGET", keys.key("meta"), "opts.maxLenEvents"]));
      const queue: Queue = new (loaded.Queue ?? loaded.default.Queue)(keys.queue, {
        prefix,
        // Do not overwrite the queue's settings. Early BullMQ 5.x writes `maxLen` regardless, so pass its current
        // value.
        skipMetasUpdate: true,
        streams: { events: { maxLen } },
        connection: { url, ...addressOf(url), retryStrategy: () => null },
      });
      queue.on("error", () => undefined); // ignored, because the failing call also rejects
      return queue;
    },
    close: (queue) => queue.close(),
    isAnswer: (error) =>
      error instanceof BrokerAddressMissingError || error instanceof BrokerRefusedError,
    isDenied: () => false,
  });
  const use = <Result>(act: (queue: Queue) => Promise<Result>) =>
    queues.use((queue) => withinTime({ timeoutMs }, () => act(queue)));
  return {
    connect: () => use(async () => undefined),
    countWorkers: () =>
      use((queue) =>
        queue
          .getWorkers()
          .then(({ length }) => length || countPlainlyNamedWorkers(keys, prefix))
          .catch(() => undefined),
      ),
    retry: (id) =>
      use(async (queue) => {
        const job = await queue.getJob(id);
        if (job === undefined) throw new BrokerAddressMissingError(NAME, `failed job '${id}'`);
        // The attempts were reset directly in the job's hash, whose fields are private to BullMQ.
        if (job.attemptsMade > 0)
          throw new BrokerRefusedError(
            NAME,
            `the attempts of job '${id}' cannot be reset with this version of BullMQ: retry it with BullMQ's own tools`,
          );
        await job.retry("failed");
      }),
    close: queues.close,
  };
}

/**
 * Count Python workers, which `getWorkers()` misses: it looks for the queue's name in base64, but they name their
 * connections with the plain queue name.
 */
async function countPlainlyNamedWorkers(keys: QueueKeys, prefix: string): Promise<number> {
  const name = ` name=${prefix}:${keys.queue}`;
  const clients = (textOf(await keys.send(["CLIENT", "LIST"])) ?? "").split("\n");
  return clients.filter((client) => client.includes(`${name} `) || client.includes(`${name}:w:`))
    .length;
}

/** Split the URL into connection options, because early BullMQ 5.x ignores `url` and would connect to localhost. */
function addressOf(url: string): object {
  const { protocol, hostname, port, username, password, pathname } = new URL(url);
  return {
    host: hostname.replace(/^\[|\]$/g, ""),
    port: Number(port || 6379),
    username: querystring.unescape(username) || undefined,
    password: querystring.unescape(password) || undefined,
    db: countOf(pathname.slice(1)),
    tls: protocol === "rediss:" ? {} : undefined,
  };
}
