import { once } from "node:events";
import { readFileSync } from "node:fs";
import type { AddressInfo } from "node:net";
import { createServer } from "node:tls";
import { describe, expect, it, onTestFinished } from "vitest";
import { closedAfterTest } from "../../testing/fixtures/closed-after-test.ts";
import { eventually } from "../../testing/fixtures/eventually.ts";
import { startKafkaGate } from "../../testing/fixtures/kafka-gate.ts";
import { isKafkaMissing, loadTestKafka } from "../../testing/fixtures/mock-kafka.ts";
import { skipReason } from "../../testing/fixtures/skip-reason.ts";
import { makeTestCertificate } from "../../testing/fixtures/test-certificate.ts";
import { envelopeOf } from "../contract/contract-bench.ts";
import { isOutage } from "../errors.ts";
import { kafkaBroker } from "./kafka-broker.ts";
import type { KafkaSettings } from "./kafka-client.ts";
import { kafkaDeadLetters } from "./kafka-dead-letters.ts";
import type { KafkaOptions } from "./kafka-options.ts";

const isMissing = isKafkaMissing();
const TOKEN = { tokenValue: "secret", lifetime: Date.now() + 3_600_000, principal: "shop" };

function open(url: string, more: Partial<KafkaOptions> = {}) {
  const options = { url, client: loadTestKafka(), timeoutMs: 1_000, ...more };
  const broker = closedAfterTest(kafkaBroker({ ...options, groupProtocol: "consumer" }));
  const queue = closedAfterTest(kafkaDeadLetters({ ...options, topic: "dlt" })("g"));
  return { broker, queue, ping: async () => broker.ping?.() };
}

function oauth(refresh: unknown): KafkaSettings {
  return {
    "security.protocol": "sasl_plaintext",
    "sasl.mechanism": "OAUTHBEARER",
    oauthbearer_token_refresh_cb: refresh,
  };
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

describe.skipIf(isMissing)(
  `logging in to Kafka${skipReason(isMissing, "the Kafka stand-in: npm run kafka")}`,
  { timeout: 120_000 },
  () => {
    it("reports a wrong password as denied, without quoting it", async () => {
      const { port } = closedAfterTest(await startKafkaGate());
      const refused: unknown[] = [];
      const { broker, queue, ping } = open(`kafka://shop:hunter2@127.0.0.1:${port}`, {
        createsTopics: false,
        onRefused: (error) => refused.push(error),
      });
      broker.subscribe("t");
      for (const error of [
        await failure("wrong password", ping),
        await failure("wrong password", queue.inspect),
        await eventually("the consumer's report", async () => refused[0]),
      ]) {
        expect(error).toMatchObject({ code: "BROKER_DENIED" });
        expect(String(error)).not.toContain("hunter2");
      }
    });

    it("reports a failed login when the password is rotated while the client is connected, and recovers", async () => {
      const gate = closedAfterTest(await startKafkaGate());
      const refused: unknown[] = [];
      const { broker } = open(`kafka://shop:secret@127.0.0.1:${gate.port}`, {
        onRefused: (error) => refused.push(error),
      });
      const publish = () => broker.publish("t", envelopeOf("a", 1));
      await success(publish);
      const subscription = broker.subscribe("t");
      await (await subscription.take(1))[0]?.ack();
      gate.rotate("another");
      const denied = { code: "BROKER_DENIED" };
      expect(await eventually("the consumer's report", async () => refused[0])).toMatchObject(
        denied,
      );
      expect(await failure("wrong password", publish)).toMatchObject(denied);
      gate.rotate("secret");
      await success(publish);
      expect(await subscription.take(1)).toHaveLength(1);
    });

    it.each([
      ["an untrusted server", false, "certificate verify failed"],
      ["a missing client certificate", true, "rejected the client certificate"],
    ])("reports %s as a certificate problem", async (_, isTrusted, text) => {
      const { certificateFile, keyFile, remove } = await makeTestCertificate();
      const [cert, key] = [readFileSync(certificateFile), readFileSync(keyFile)];
      const server = createServer({ cert, key, ca: cert, requestCert: true });
      onTestFinished(() => remove().finally(() => server.close()));
      await once(server.listen(0, "127.0.0.1"), "listening");
      const { ping } = open(`kafkas://127.0.0.1:${(server.address() as AddressInfo).port}`, {
        connection: isTrusted ? { "ssl.ca.location": certificateFile } : {},
      });
      expect(isOutage(await failure(text, ping))).toBe(false);
    });

    it.each<[string, string, (done: (error: unknown) => void) => unknown]>([
      ["rejects", "no token", () => Promise.reject(new Error("no token"))],
      ["throws", "Unexpected end", () => JSON.parse("")],
      ["passes an error", "no token", (done) => done("no token")],
      ["hangs", "no token within 800 ms", () => new Promise(() => {})],
    ])(
      "fails while the OAuth token callback %s, and succeeds once the callback works",
      async (_, text, fail) => {
        const { port } = closedAfterTest(await startKafkaGate());
        let isFixed = false;
        const refresh = (_config: unknown, done: (error: unknown) => void) =>
          isFixed ? Promise.resolve(TOKEN) : fail(done);
        const { queue, ping } = open(`kafka://127.0.0.1:${port}`, { connection: oauth(refresh) });
        expect((await failure(text, queue.inspect)).message).toContain(
          "OAuth token refresh failed",
        );
        isFixed = true;
        await success(ping);
      },
    );

    it("succeeds with an OAuth token, for both publishing to a new topic and counting its records", async () => {
      const { port } = closedAfterTest(await startKafkaGate());
      const connection = oauth(async () => TOKEN);
      const { broker, queue } = open(`kafka://127.0.0.1:${port}`, {
        connection,
        timeoutMs: 20_000,
      });
      await broker.publish("dlt", envelopeOf("a", 1));
      expect(await queue.inspect()).toEqual({ messages: 1 });
    });

    it("does not throw if an OAuth token arrives after the client was closed", async () => {
      const { port } = closedAfterTest(await startKafkaGate());
      const waiting: ((error: unknown, token: unknown) => void)[] = [];
      const refresh = (_config: unknown, done: (typeof waiting)[number]) => void waiting.push(done);
      const { ping } = open(`kafka://127.0.0.1:${port}`, { connection: oauth(refresh) });
      await failure("no token within", ping);
      expect(() => waiting[0]?.(null, TOKEN)).not.toThrow();
    });

    it("recovers from a token refresh that fails while the client is connected", async () => {
      const gate = closedAfterTest(await startKafkaGate());
      let state: "short" | "failing" | "fixed" = "short";
      let failures = 0;
      const refresh = async () => {
        if (state === "short") return { ...TOKEN, lifetime: Date.now() + 2_000 };
        if (state === "fixed") return { ...TOKEN, tokenValue: "renewed" };
        failures += 1;
        throw new Error("no token");
      };
      const { ping } = open(`kafka://127.0.0.1:${gate.port}`, { connection: oauth(refresh) });
      await success(ping);
      state = "failing";
      await eventually("a failed refresh", async () => failures > 0);
      gate.rotate("renewed");
      await failure("no token", ping);
      state = "fixed";
      await success(ping);
    });
  },
);
