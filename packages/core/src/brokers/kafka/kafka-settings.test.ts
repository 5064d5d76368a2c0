import { describe, expect, it, onTestFinished, vi } from "vitest";
import { type DividingBroker, FOR_SHARE } from "../share-reading.ts";
import { kafkaBroker } from "./kafka-broker.ts";
import {
  clientSettings,
  consumerSettings,
  ignoredProperties,
  producerSettings,
} from "./kafka-settings.ts";

const of = (url: string, connection = {}) => ({ url, timeoutMs: 5_000, connection });

describe("Kafka client settings", () => {
  it("use plaintext without SASL for a kafka:// URL without a user", () => {
    const settings = clientSettings(of("kafka://127.0.0.1:9092"));
    expect(settings).toMatchObject({
      "bootstrap.servers": "127.0.0.1:9092",
      "security.protocol": "plaintext",
    });
    expect(Object.keys(settings).filter((name) => name.startsWith("sasl"))).toEqual([]);
  });

  it.each([
    ["kafka://u:p@h:9092", "sasl_plaintext", "PLAIN"],
    ["kafkas://u:p@h:9093?mechanism=SCRAM-SHA-512", "sasl_ssl", "SCRAM-SHA-512"],
  ])("take the SASL login from the URL %s", (url, security, mechanism) => {
    expect(clientSettings(of(url))).toMatchObject({
      "security.protocol": security,
      "sasl.mechanism": mechanism,
      "sasl.username": "u",
      "sasl.password": "p",
    });
  });

  it("allow TLS without a user, and decode an escaped password", () => {
    expect(clientSettings(of("kafkas://h:9093"))).toMatchObject({ "security.protocol": "ssl" });
    expect(clientSettings(of("kafka://u:p%40ss%2F@h"))).toMatchObject({ "sasl.password": "p@ss/" });
  });

  it.each([
    ["kafkas://h", { oauthbearer_token_refresh_cb: () => {} }, "sasl_ssl", "OAUTHBEARER"],
    ["kafka://h", { "sasl.oauthbearer.method": "oidc" }, "sasl_plaintext", "OAUTHBEARER"],
    ["kafka://h?mechanism=oauthbearer", {}, "sasl_plaintext", "OAUTHBEARER"],
    ["kafka://h", { "sasl.mechanisms": "GSSAPI" }, "sasl_plaintext", "GSSAPI"],
    ["kafka://h", { "sasl.username": "u", "sasl.password": "p" }, "sasl_plaintext", "PLAIN"],
    ["kafka://h?mechanism=PLAIN", {}, "plaintext", undefined],
  ])("for %s and %o, without a user in the URL, use %s", (url, connection, security, mechanism) => {
    const settings = clientSettings(of(url, connection));
    expect([settings["security.protocol"], settings["sasl.mechanism"]]).toEqual([
      security,
      mechanism,
    ]);
  });

  it("let `connection` override the servers and add a CA certificate", () => {
    const own = { "bootstrap.servers": "a:9092,b:9092", "ssl.ca.location": "/ca.pem" };
    expect(clientSettings(of("kafkas://a:9092", own))).toMatchObject(own);
  });

  it("ignore overrides that would break delivery guarantees [BRK-30]", () => {
    const own = { "enable.idempotence": false, acks: "0", "enable.auto.commit": true };
    expect(producerSettings(of("kafka://h", own), 1)).toMatchObject({
      "enable.idempotence": true,
      acks: "all",
    });
    const settings = consumerSettings(of("kafka://h", own), {
      group: "g",
      leaseMs: 9_000,
      protocol: "classic",
    });
    expect(settings["enable.auto.commit"]).toBe(false);
  });

  it("never let the client itself skip to the end of a partition that has no valid offset", () => {
    const own = { "auto.offset.reset": "latest" };
    const group = { group: "g", leaseMs: 9_000, protocol: "classic" } as const;
    expect(consumerSettings(of("kafka://h", own), group)["auto.offset.reset"]).toBe("earliest");
  });

  it("pass through every `connection` property that Sagascope does not enforce", () => {
    const own = {
      "auto.offset.reset": "error",
      "session.timeout.ms": 45_000,
      "heartbeat.interval.ms": 3_000,
      "max.poll.interval.ms": 600_000,
      "topic.metadata.refresh.interval.ms": 1_000,
      "message.max.bytes": 5_000_000,
    };
    const group = { group: "g", leaseMs: 9_000, protocol: "classic" } as const;
    expect(consumerSettings(of("kafka://h", own), group)).toMatchObject(own);
    expect(producerSettings(of("kafka://h", own), 1)).toMatchObject(own);
    expect(ignoredProperties(own)).toEqual([]);
  });

  it("warn about each `connection` property that conflicts with a value that Sagascope enforces", () => {
    expect(
      ignoredProperties({ acks: -1, "delivery.timeout.ms": 1, "enable.auto.commit": true }),
    ).toEqual([
      "Kafka's connection property 'delivery.timeout.ms' is ignored: set 'timeoutMs' instead",
      "Kafka's connection property 'enable.auto.commit' is ignored: only settled records are committed",
    ]);
  });

  it("warn once if a share overrides the cooperative-sticky assignor", async () => {
    const warn = vi.spyOn(process, "emitWarning").mockImplementation(() => {});
    onTestFinished(() => warn.mockRestore());
    const connection = { "partition.assignment.strategy": "cooperative-sticky" };
    const broker: DividingBroker = kafkaBroker({ url: "kafka://127.0.0.1:1", connection });
    const share = broker[FOR_SHARE]?.({
      share: { index: 1, count: 2 },
      keepPartitions: async () => 2,
    });
    expect(warn).not.toHaveBeenCalled();
    share?.subscribe("orders");
    share?.subscribe("payments");
    await broker.close({ drainMs: 0 });
    expect(warn.mock.calls).toEqual([[expect.stringContaining("a share uses range")]]);
  });

  it("make publishing idempotent, acknowledged by all replicas and subject to a timeout [BRK-30] [BRK-10]", () => {
    expect(producerSettings(of("kafka://h"), 1_048_576)).toMatchObject({
      "enable.idempotence": true,
      acks: "all",
      "message.timeout.ms": 5_000,
      "message.max.bytes": 1_114_112,
    });
  });

  it("disable auto-commit, so that only settled offsets are committed [BRK-30]", () => {
    expect(
      consumerSettings(of("kafka://h"), { group: "g.t", leaseMs: 10_000, protocol: "classic" }),
    ).toMatchObject({
      "group.id": "g.t",
      "enable.auto.commit": false,
      "enable.auto.offset.store": false,
      "session.timeout.ms": 10_000,
      "heartbeat.interval.ms": 2_500,
    });
  });

  it("omit the properties that the server controls under the `consumer` group protocol", () => {
    const group = { group: "g", leaseMs: 9_000, protocol: "consumer" } as const;
    const settings = consumerSettings(of("kafka://h"), group);
    expect(settings["group.protocol"]).toBe("consumer");
    for (const name of ["session.timeout.ms", "heartbeat.interval.ms"]) {
      expect(settings).not.toHaveProperty(name);
    }
    expect(settings).not.toHaveProperty("partition.assignment.strategy");
  });
});
