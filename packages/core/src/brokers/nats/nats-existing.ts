import { InvalidConfigError } from "../../kernel/errors.ts";
import {
  type BrokerAddress,
  checkAddress,
  fillTemplate,
  type GroupStart,
} from "../broker-address.ts";
import type { ExistingDriver } from "../broker-driver.ts";
import { createdNatsConsumer } from "../created-resource.ts";
import { BrokerAddressMissingError, BrokerRefusedError } from "../errors.ts";
import { withContentType } from "../existing-endpoints.ts";
import { createTopicCache } from "../topic-cache.ts";
import { natsLayoutOf } from "../topic-layout.ts";
import { ensureConsumer, type JetStreamConnection, natsName } from "./nats-connection.ts";
import { isNotFound, NAME } from "./nats-errors.ts";
import { createExpiryWatch } from "./nats-expiry.ts";
import { createNatsSource } from "./nats-source.ts";

/** The maximum length of a subject. The server closes a connection whose protocol line exceeds 4,096 bytes. */
const SUBJECT_BYTES_MAX = 3_500;

interface ExistingSettings {
  readonly leaseMs: number;
  readonly timeoutMs: number;
  readonly domain: string | undefined;
}

/**
 * The driver for existing streams and subjects. Each input has its own durable consumer, with one message in flight.
 *
 * @param isOwn - whether a stream belongs to one of the broker's topics
 */
export function natsExisting(
  nats: JetStreamConnection,
  { leaseMs, timeoutMs, domain }: ExistingSettings,
  isOwn: (stream: string) => boolean,
): ExistingDriver {
  const requireStreamFor = (subject: string, what: string) =>
    nats.manage(what, async ({ streams }) => {
      const names = await streams.names(subject).next();
      if (names.length === 0) throw new BrokerAddressMissingError(NAME, what);
      return names;
    });
  const layoutOf = (address: BrokerAddress) => ({
    ...natsLayoutOf(address),
    ...(domain && { domain }),
  });
  return {
    async namesakes(topic) {
      const bySubject = await nats.manage(`topic '${topic}'`, async ({ streams }) => [
        ...(await streams.names(topic).next()),
        ...(await streams.names(`${topic}.>`).next()),
      ]);
      const others = bySubject.filter((name) => !isOwn(name));
      return [topic, ...others].map((stream) => ({ stream }));
    },
    input(address, group) {
      checkAddress(NAME, address, [[["stream"], ["subject", "group", "dedicated", "startAt"]]]);
      const { stream = "", subject, dedicated, startAt } = address;
      // Include the subject filter in the consumer's name: an existing consumer keeps its filter, so each filter needs
      // its own consumer.
      const consumer = address.group ?? natsName([group, subject].filter(Boolean).join("."));
      const check = async () => {
        const { config } = await nats.streamInfo(stream);
        if (config.retention === "workqueue" && !dedicated) {
          const problem = `'${stream}' is a work queue, so reading deletes its messages; set 'dedicated: true' if no other service needs them`;
          throw new InvalidConfigError("stream", problem);
        }
        const what = `subject '${subject}' of stream '${stream}'`;
        if (subject !== undefined && !(await requireStreamFor(subject, what)).includes(stream))
          throw new BrokerAddressMissingError(NAME, what);
      };
      const create = async (at: GroupStart): Promise<void> => {
        await check();
        await ensureConsumer(nats, stream, {
          durable_name: consumer,
          filter_subject: subject,
          deliver_policy: at === "latest" ? "new" : "all",
          max_ack_pending: 1,
          ack_wait: leaseMs * 1_000_000,
        });
      };
      const hasHistory = async (): Promise<boolean> => {
        const { config, state } = await nats.streamInfo(stream);
        if (config.retention === "workqueue" || state.messages === 0) return false;
        if (subject === undefined) return true;
        return nats
          .use(async ({ manager }) =>
            (await manager()).streams.getMessage(stream, { last_by_subj: subject }),
          )
          .then(
            (last) => last !== null,
            () => true, // reading through a consumer does not need the permission to get a message
          );
      };
      const exists = () =>
        nats.manage(`stream '${stream}'`, ({ consumers }) =>
          consumers.info(stream, consumer).then(
            () => true,
            (error: unknown) => (isNotFound(error) ? false : Promise.reject(error)),
          ),
        );
      const made = createTopicCache(() => create("earliest"));
      return {
        effect: `reads through durable consumer '${consumer}'`,
        created: address.group === undefined ? createdNatsConsumer(stream, consumer) : undefined,
        layout: layoutOf(address),
        check,
        depth: () =>
          nats.manage(
            `consumer '${consumer}'`,
            async ({ consumers }) => (await consumers.info(stream, consumer)).num_pending,
          ),
        group: { name: consumer, startAt, exists, hasHistory, create },
        open: (inflow, startGroup) =>
          createNatsSource(inflow, {
            use: nats.use,
            stream,
            consumers: [consumer],
            ownsConsumers: false,
            leaseMs,
            timeoutMs,
            async ensure() {
              await startGroup?.();
              await made.ensure(stream);
            },
            onMissing: () => made.forget(stream),
            expiry: createExpiryWatch(() => nats.streamInfo(stream), inflow.expired),
          }),
      };
    },
    output(address) {
      checkAddress(NAME, address, [[["subject"], ["stream"]]]);
      const { subject: template = "", stream } = address;
      // A type may span several tokens, so everything from `{type}` onwards becomes a wildcard.
      const pattern = template
        .replace(/[^.]*\{type\}.*$/, ">")
        .replace(/[^.]*\{subject\}[^.]*/g, "*");
      return {
        layout: layoutOf(address),
        // Check the named stream if there is one. If the server maps the subject, no stream lists that subject, so it
        // cannot be looked up.
        check: async () =>
          void (await (stream === undefined
            ? requireStreamFor(pattern, `a stream for subject '${template}'`)
            : nats.streamInfo(stream))),
        async publish(message) {
          const type = message.type.split(".").map(tokenOf).join(".");
          const subject = fillTemplate(template, { type, subject: tokenOf(message.subject) });
          if (Buffer.byteLength(subject) > SUBJECT_BYTES_MAX)
            throw new BrokerRefusedError(NAME, `the subject exceeds ${SUBJECT_BYTES_MAX} bytes`);
          await nats.publish(subject, message.body, withContentType(message));
        },
      };
    },
  };
}

/** Escape text as one token of a NATS subject, the same way as xstate-statemachine. */
function tokenOf(text: string): string {
  return text.replace(/[.*>\s]/g, "_") || "_";
}
