import { describe, it, type TestContext } from "vitest";
import { envelopeOf, newTopic } from "../../testing/contracts/brokers/contract-bench.ts";
import {
  isKafkaMissing,
  KAFKA_SKIP,
  loadTestKafka,
} from "../../testing/fixtures/brokers/kafka-installation.ts";
import { startKafkaProxy } from "../../testing/fixtures/brokers/kafka-proxy.ts";
import { KAFKA_USER, type KafkaPorts } from "../../testing/fixtures/brokers/own-kafka.ts";
import { sharedKafka } from "../../testing/fixtures/brokers/test-kafka.ts";
import { eventually } from "../../testing/fixtures/eventually.ts";
import { isOutage } from "../errors.ts";
import { SettingProblem } from "../setting-problem.ts";
import { kafkaBroker } from "./kafka-broker.ts";
import type { KafkaSettings } from "./kafka-client.ts";
import { kafkaDeadLetters } from "./kafka-dead-letters.ts";
import type { KafkaOptions } from "./kafka-options.ts";

const LOGIN = `${KAFKA_USER.name}:${encodeURIComponent(KAFKA_USER.password)}@`;
const HOST = "127.0.0.1";

/** A broker and a dead-letter queue on a new topic, which everyone who logs in may use. */
async function open(
  { onTestFinished }: TestContext,
  url: string,
  more: Partial<KafkaOptions> = {},
) {
  const [kafka, topic] = [await sharedKafka(), newTopic()];
  await kafka.allow("topic", topic, "all");
  await kafka.allow("group", `sagascope.${topic}`, "read");
  const options = { url, client: loadTestKafka(), timeoutMs: 1_000, partitions: 1, ...more };
  const broker = kafkaBroker(options);
  const queue = kafkaDeadLetters({ ...options, topic })(`sagascope.${topic}`);
  onTestFinished(
    async () => void (await Promise.all([broker.close({ drainMs: 0 }), queue.close()])),
  );
  const publish = () => broker.publish(topic, envelopeOf("a", 1));
  return { broker, queue, topic, publish, ping: async () => broker.ping?.() };
}

/** An unsigned token, which the test server accepts until it expires. */
function token(lifetimeMs = 3_600_000) {
  const part = (value: object) => Buffer.from(JSON.stringify(value)).toString("base64url");
  const lifetime = Date.now() + lifetimeMs;
  const tokenValue = `${part({ alg: "none" })}.${part({ sub: "shop", exp: lifetime / 1_000 })}.`;
  return { tokenValue, lifetime, principal: "shop" };
}

function oauth(refresh: unknown): Pick<KafkaOptions, "connection"> {
  return { connection: { oauthbearer_token_refresh_cb: refresh } };
}

/** What `doctor` prints for an error. */
function settingProblemOf(error: unknown): string | undefined {
  if (error instanceof SettingProblem) return `${error.message}: ${error.advice}`;
  return error instanceof Error ? settingProblemOf(error.cause) : undefined;
}

/**
 * Repeat `act` until it fails with an error that contains `text`. On a busy machine, a call may time out before the
 * login is even tried.
 */
function failure(text: string, act: () => Promise<unknown>): Promise<Error> {
  return eventually(`an error with '${text}'`, () =>
    act().then(
      () => undefined,
      (error: Error) => error.message.includes(text) && error,
    ),
  );
}

function success(act: () => Promise<unknown>): Promise<boolean> {
  return eventually("a success", () =>
    act().then(
      () => true,
      () => false,
    ),
  );
}

describe.skipIf(isKafkaMissing())(`logging in to Kafka${KAFKA_SKIP}`, () => {
  it.for<[string, (ports: KafkaPorts) => string]>([
    ["PLAIN", ({ sasl }) => `kafka://${LOGIN}${HOST}:${sasl}`],
    [
      "SCRAM over TLS",
      ({ saslTls }) => `kafkas://${LOGIN}${HOST}:${saslTls}?mechanism=scram-sha-256`,
    ],
    ["a client certificate", ({ mutualTls }) => `kafkas://${HOST}:${mutualTls}`],
    ["only an OAuth token callback", ({ sasl }) => `kafka://${HOST}:${sasl}`],
  ])("creates a topic, publishes, counts and consumes with %s", async ([name, urlOf], context) => {
    const { ports, cluster } = await sharedKafka();
    const { certificateFile, keyFile } = cluster.certificate;
    const connection: KafkaSettings = {
      "ssl.ca.location": certificateFile,
      "ssl.certificate.location": certificateFile,
      "ssl.key.location": keyFile,
      ...(name.includes("OAuth") && oauth(async () => token()).connection),
    };
    const more = { connection, timeoutMs: 20_000 };
    const { broker, queue, topic, publish } = await open(context, urlOf(ports), more);
    await success(publish);
    context.expect(await queue.inspect()).toEqual({ messages: 1 });
    context.expect(await broker.subscribe(topic).take(1)).toHaveLength(1);
  });

  it.for<[string, (ports: KafkaPorts) => string, string, KafkaSettings?]>([
    [
      "a wrong password",
      ({ sasl }) => `kafka://app:hunter2@${HOST}:${sasl}`,
      "rejects the user, password",
    ],
    [
      "TLS on a plain port",
      ({ open }) => `kafkas://${HOST}:${open}`,
      "kafka:// instead of kafkas://",
    ],
    [
      "no TLS on a TLS port",
      ({ saslTls }) => `kafka://${LOGIN}${HOST}:${saslTls}`,
      "kafkas:// instead of kafka://",
    ],
    [
      "no login on a SASL port",
      ({ sasl }) => `kafka://${HOST}:${sasl}`,
      "add the user and password",
    ],
    [
      "a login on an open port",
      ({ open }) => `kafka://${LOGIN}${HOST}:${open}`,
      "does not use SASL",
    ],
    [
      "a mechanism that the server lacks",
      ({ sasl }) => `kafka://${LOGIN}${HOST}:${sasl}?mechanism=SCRAM-SHA-512`,
      "does not offer the SASL mechanism",
    ],
    [
      "a mechanism that the client lacks",
      ({ sasl }) => `kafka://${LOGIN}${HOST}:${sasl}?mechanism=SCRAM`,
      "setting 'sasl.mechanism'",
    ],
    [
      "an unknown property",
      ({ open }) => `kafka://${HOST}:${open}`,
      "setting 'lingers'",
      { lingers: 1 },
    ],
    [
      "an untrusted server",
      ({ saslTls }) => `kafkas://${LOGIN}${HOST}:${saslTls}`,
      "because of a certificate",
    ],
  ])("names the setting for %s", async ([, urlOf, text, connection], context) => {
    const { ping } = await open(context, urlOf((await sharedKafka()).ports), { connection });
    await context.expect
      .poll(() => ping().catch(settingProblemOf), { timeout: 30_000 })
      .toContain(text);
  });

  it("reports a missing client certificate as denied", async (context) => {
    const { ports, cluster } = await sharedKafka();
    const connection = { "ssl.ca.location": cluster.certificate.certificateFile };
    const { ping } = await open(context, `kafkas://${HOST}:${ports.mutualTls}`, { connection });
    context.expect(isOutage(await failure("rejected the client certificate", ping))).toBe(false);
  });

  it("reports a wrong password as denied, without quoting it", async (context) => {
    const url = `kafka://app:hunter2@${HOST}:${(await sharedKafka()).ports.sasl}`;
    const refused: unknown[] = [];
    const { broker, queue, topic, ping } = await open(context, url, {
      createsTopics: false,
      onRefused: (error) => refused.push(error),
    });
    broker.subscribe(topic);
    for (const error of [
      await eventually("the consumer's report", async () => refused[0]),
      await failure("Invalid username or password", ping),
      await failure("Invalid username or password", queue.inspect),
    ]) {
      context.expect(error).toMatchObject({ code: "BROKER_DENIED" });
      context.expect(String(error)).not.toContain("hunter2");
    }
  });

  it("reports a failed login when the password is rotated while the client is connected, and recovers", async (context) => {
    const [{ ports, setPassword }, user] = [await sharedKafka(), newTopic()];
    await setPassword(user, "secret");
    const proxy = await startKafkaProxy(ports.sasl);
    context.onTestFinished(proxy.close);
    const refused: unknown[] = [];
    const url = `kafka://${user}:secret@${HOST}:${proxy.port}?mechanism=SCRAM-SHA-256`;
    const { broker, topic, publish } = await open(context, url, {
      onRefused: (error) => refused.push(error),
    });
    await success(publish);
    const subscription = broker.subscribe(topic);
    await (await subscription.take(1))[0]?.ack();
    refused.length = 0;

    await setPassword(user, "another");
    const error = await failure("invalid credentials", () => {
      proxy.cut(); // the server checks a password only when a connection opens
      return publish();
    });
    const denied = { code: "BROKER_DENIED" };
    context
      .expect(await eventually("the consumer's report", async () => refused[0]))
      .toMatchObject(denied);
    context.expect(error).toMatchObject(denied);

    await setPassword(user, "secret");
    await success(publish);
    context.expect(await subscription.take(1)).toHaveLength(1);
  });

  // These mostly wait for the client, which asks for a token again after ten seconds.
  describe.concurrent("with OAuth", () => {
    const saslUrl = async () => `kafka://${HOST}:${(await sharedKafka()).ports.sasl}`;

    it.for<[string, string, (done: (error: unknown) => void) => unknown]>([
      ["rejects", "no token", () => Promise.reject(new Error("no token"))],
      ["throws", "Unexpected end", () => JSON.parse("")],
      ["passes an error", "no token", (done) => done("no token")],
      ["hangs", "no token within 800 ms", () => new Promise(() => {})],
    ])(
      "fails while the token callback %s, and succeeds once the callback works",
      async ([, text, fail], context) => {
        let isFixed = false;
        const refresh = (_config: unknown, done: (error: unknown) => void) =>
          isFixed ? Promise.resolve(token()) : fail(done);
        const { queue, ping } = await open(context, await saslUrl(), oauth(refresh));
        const { message } = await failure(text, queue.inspect);
        context.expect(message).toContain("OAuth token refresh failed");
        isFixed = true;
        await success(ping);
      },
    );

    it("does not throw if a token arrives after the client was closed", async (context) => {
      const waiting: ((error: unknown, token: unknown) => void)[] = [];
      const refresh = (_config: unknown, done: (typeof waiting)[number]) => void waiting.push(done);
      const { ping } = await open(context, await saslUrl(), oauth(refresh));
      await failure("no token within", ping);
      context.expect(() => waiting[0]?.(null, token())).not.toThrow();
    });

    it("recovers from a token refresh that fails while the client is connected", async (context) => {
      const proxy = await startKafkaProxy((await sharedKafka()).ports.sasl);
      context.onTestFinished(proxy.close);
      let state: "short" | "failing" | "fixed" = "short";
      const refresh = async () => {
        if (state === "failing") throw new Error("no token");
        return token(state === "short" ? 2_000 : undefined);
      };
      const { ping } = await open(context, `kafka://${HOST}:${proxy.port}`, oauth(refresh));
      await success(ping);
      state = "failing";
      await failure("no token", () => {
        proxy.cut(); // the server checks a token only when a connection opens
        return ping();
      });
      state = "fixed";
      await success(ping);
    });
  });
});
