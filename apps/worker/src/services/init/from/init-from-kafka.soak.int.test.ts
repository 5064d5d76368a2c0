import { writeFileSync } from "node:fs";
import path from "node:path";
import { eventually, isKafkaMissing } from "@sagascope/core/internal/testing";
import fc from "fast-check";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { openGroupOffsets } from "../../../../../../packages/core/src/brokers/kafka/group-offsets.ts";
import {
  KAFKA_SKIP,
  loadTestKafka,
  testKafkaFile,
} from "../../../../../../packages/core/src/testing/fixtures/brokers/kafka-installation.ts";
import {
  KAFKA_USER,
  type OwnKafka,
  startOwnKafka,
} from "../../../../../../packages/core/src/testing/fixtures/brokers/own-kafka.ts";
import {
  type TestKafka,
  testKafka,
} from "../../../../../../packages/core/src/testing/fixtures/brokers/test-kafka.ts";
import { freePort } from "../../../../../../packages/core/src/testing/fixtures/network/free-port.ts";
import { kafkaClientOption } from "../../../cli/testing/kafka-client-option.ts";
import { configure, runConfig, sample } from "./testing/configure.ts";
import { FORMAT_LINES } from "./testing/format-lines.ts";
import { systems, trafficOf } from "./testing/made-up-systems.ts";
import { typeErrorsOf, userFolder, WAIT } from "./testing/user-folder.ts";

const TOPICS = ["orders", "payment-orders", "stock-orders"];
const ORDERS = 300;

it("every form of configuration, and every line of the guide, type-checks", {
  timeout: 600_000,
}, async () => {
  const keyed = (key: string) => sample("outbox", {}, { properties: { key: Buffer.from(key) } });
  const tombstone = sample("outbox", Buffer.alloc(0), { properties: { isTombstone: true } });
  const event = (type: string) =>
    sample("a", { specversion: "1.0", id: type, source: "/a", type, subject: "1" });
  const samples = [
    ...fc.sample(systems, 100).map((system) => trafficOf(system, 1, 5).map((one) => one.sample)),
    [keyed('"1"'), keyed('"1"'), tombstone],
    [keyed("1"), keyed("1")],
    [event("placed"), event("paid")],
  ];
  const more = { url: { kind: "variable", name: "BROKER_URL" } } as const;
  const deadLetterQueues = [{ name: "dlt", queue: "dlt", covers: () => true }];
  const configs = samples.map((own) => configure(own, { ...more, deadLetterQueues }).text);
  const lines = `import { type DecodeMessage, decodeJson } from "sagascope/brokers";
    const order = { subjectFrom: "/orderId", subjectPrefix: "order-" };
    export const all: DecodeMessage[] = [${[...FORMAT_LINES.values()]}];`;
  expect(await typeErrorsOf([...configs, lines])).toEqual([]);
});

describe.skipIf(isKafkaMissing())(`init --from on Kafka${KAFKA_SKIP}`, { timeout: 600_000 }, () => {
  let server: OwnKafka;
  let kafka: TestKafka;
  const init = async (url: string, ...flags: string[]) => {
    const folder = userFolder({ NODE_OPTIONS: kafkaClientOption(testKafkaFile()) });
    return { folder, ...(await folder.start(["init", "--from", url, ...flags]).ended) };
  };
  const offsetsOf = (group: string) =>
    openGroupOffsets(loadTestKafka(), kafka.settings, { group, timeoutMs: 10_000 });

  beforeAll(async () => {
    server = await startOwnKafka();
    kafka = testKafka(server);
  }, 300_000);
  afterAll(() => server?.stop());

  it("prints the command that installs the client", async () => {
    const run = userFolder().start(["init", "--from", kafka.url]);
    expect(await run.ended).toMatchObject({
      code: 1,
      text: expect.stringContaining("npm install @confluentinc/kafka-javascript"),
    });
  });

  it("writes nothing, and says why, if the broker is unreachable, refuses the password or is quiet", async () => {
    await Promise.all(TOPICS.map((topic) => kafka.createTopic(topic, 2)));
    for (const [url, reason] of [
      [`kafka://127.0.0.1:${await freePort()}`, /cannot reach the broker/],
      [`kafka://${KAFKA_USER.name}:wrong@127.0.0.1:${kafka.ports.sasl}`, /denied/],
      [kafka.url, /the topics have no records/],
    ] as const) {
      const { folder, code, text } = await init(url);
      expect([code, text, folder.files()]).toEqual([1, expect.stringMatching(reason), []]);
    }
  });

  it("writes a configuration that follows orders, and moves no offset", async () => {
    await Promise.all(
      ["avro", "secret", "orders-dlt", "app-store-changelog"].map((topic) =>
        kafka.createTopic(topic),
      ),
    );
    // Spring's JsonSerializer and LongSerializer: one class with a status, and a binary key.
    const records = (statusOf: (id: number) => string) =>
      Array.from({ length: ORDERS }, (_, at) => at + 1).map((id) => ({
        key: Buffer.from(id.toString(16).padStart(16, "0"), "hex"),
        value: JSON.stringify({
          id,
          customerId: id % 40,
          productId: id % 90,
          status: statusOf(id),
        }),
        headers: [{ __TypeId__: "com.shop.Order" }],
      }));
    await kafka.produce(
      "orders",
      records(() => "NEW"),
    );
    await kafka.produce(
      "payment-orders",
      records((id) => (id % 9 === 0 ? "REJECT" : "ACCEPT")),
    );
    await kafka.produce(
      "stock-orders",
      records(() => "ACCEPT"),
    );
    await kafka.produce(
      "orders",
      records((id) => (id % 9 === 0 ? "ROLLBACK" : "CONFIRMED")),
    );
    await kafka.produce("avro", [{ value: Buffer.from([0, 0, 0, 0, 1, 2, 84]) }]);
    await kafka.produce("secret", [{ value: "{}" }]);
    const failed = [
      { "kafka_dlt-original-topic": "orders" },
      { "kafka_dlt-exception-message": "no such bin" },
    ];
    await kafka.produce("orders-dlt", [
      { value: '{"id":42,"status":"NEW"}', headers: failed as never },
    ]);
    const [payment, partition] = [offsetsOf("payment"), { topic: "orders", partition: 0 }];
    await eventually(
      "a commit",
      () =>
        payment.write([{ ...partition, offset: 7 }]).then(
          () => true,
          () => false,
        ),
      WAIT.timeout,
    );

    // The account may read the topics, and see but not use the services' group.
    for (const topic of [...TOPICS, "avro", "orders-dlt", "app-store-changelog"])
      await kafka.allow("topic", topic, "read");
    await kafka.allow("topic", "secret", "describe");
    await kafka.allow("group", "payment", "describe");
    const { folder, code, text } = await init(kafka.userUrl);
    expect(code, text).toBe(0);
    expect(text).toContain("found in 1100 of 1101 messages");
    expect(text).toContain("topic avro: its messages are Avro or Protobuf");
    expect(text).toContain(
      "topic secret: it did not answer in time, or the account may not read it",
    );
    expect(await payment.read([partition]).finally(payment.close)).toEqual(new Map([[0, 7]]));
    expect(await kafka.admin("listGroups", {})).toMatchObject({ groups: [{ groupId: "payment" }] });

    const config = folder.read("sagascope.config.ts");
    for (const password of [KAFKA_USER.password, encodeURIComponent(KAFKA_USER.password)])
      expect(config + folder.read(".env") + text).not.toContain(password);
    expect(await typeErrorsOf([config])).toEqual([]);
    const variables = { SAGASCOPE_BROKER_PASSWORD: KAFKA_USER.password };
    const receivers = runConfig(config, variables).receivers?.map(({ name, types }) => [
      name,
      ...types.toSorted(),
    ]);
    expect(receivers).toEqual([["payment", "CONFIRMED", "NEW", "ROLLBACK"]]);

    await kafka.allow("group", "*", "read");
    const { expectRows } = await folder.startWorker(4, variables);
    await expectRows(
      "SELECT type FROM sagascope.event WHERE subject = 'order-45' ORDER BY lower(type)",
    ).toEqual(["NEW", "payment-orders.REJECT", "ROLLBACK", "stock-orders.ACCEPT"]);
    await expectRows("SELECT count(*) FROM sagascope.event").toEqual([`${4 * ORDERS}`]);
    await expectRows("SELECT subject FROM sagascope.dead_letter").toEqual(["order-42"]);
  });

  it.each(["OAuth", "a client certificate"])(
    "logs in with %s from --connection, and reads only --topics",
    async (login) => {
      const { certificateFile, keyFile } = server.certificate;
      const part = (json: object) => Buffer.from(JSON.stringify(json)).toString("base64url");
      const nowS = Math.floor(Date.now() / 1_000);
      const token = {
        tokenValue: `${part({ alg: "none" })}.${part({ sub: KAFKA_USER.name, iat: nowS - 9, exp: nowS + 900 })}.`,
        lifetime: (nowS + 900) * 1_000,
        principal: KAFKA_USER.name,
      };
      const [port, settings] =
        login === "OAuth"
          ? [
              kafka.ports.saslTls,
              `oauthbearer_token_refresh_cb: async () => (${JSON.stringify(token)})`,
            ]
          : [
              kafka.ports.mutualTls,
              `"ssl.certificate.location": "${certificateFile}", "ssl.key.location": "${keyFile}"`,
            ];
      const folder = userFolder({ NODE_OPTIONS: kafkaClientOption(testKafkaFile()) });
      const module = `export default { "ssl.ca.location": "${certificateFile}", ${settings} };`;
      writeFileSync(path.join(folder.cwd, "kafka.ts"), module);
      const flags = ["--connection", "kafka.ts", "--topics", "*orders*,!stock*"];
      const { code, text } = await folder.start([
        "init",
        "--from",
        `kafkas://localhost:${port}`,
        ...flags,
      ]).ended;
      expect(code, text).toBe(0);
      const config = folder.read("sagascope.config.ts");
      expect(config).toContain('group: "payment"');
      expect(config).not.toContain(certificateFile);
      // Another project name gives other consumer groups, which start at the beginning.
      const renamed = config.replace('name: "shop"', `name: "shop-${port}"`);
      writeFileSync(path.join(folder.cwd, "sagascope.config.ts"), renamed);
      const { expectRows } = await folder.startWorker(3, {});
      await expectRows("SELECT count(*) FROM sagascope.event").toEqual([`${3 * ORDERS}`]);
      await expectRows("SELECT subject FROM sagascope.dead_letter").toEqual(["order-42"]);
    },
  );

  it("uses the field that --order-id names, and refuses one that no message has", async () => {
    const named = await init(kafka.url, "--order-id", "productId", "--json");
    expect(JSON.parse(named.text.trim().split("\n").at(-1) ?? "")).toMatchObject({
      orderId: ["/productId"],
    });
    const { folder, code, text } = await init(kafka.url, "--order-id", "orderId");
    expect([code, folder.files()]).toEqual([1, []]);
    expect(text).toMatch(/no sampled message has orderId.*these fields: \/id, /);
  });
});
