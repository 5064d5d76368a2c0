import { writeFileSync } from "node:fs";
import path from "node:path";
import { jetstream, jetstreamManager } from "@nats-io/jetstream";
import { connect } from "@nats-io/transport-node";
import { afterAll, beforeAll, describe, expect, it, type TestContext } from "vitest";
import { eventually } from "../../testing/fixtures/eventually.ts";
import { uniqueName } from "../../testing/fixtures/failing-services/bodies.ts";
import {
  hasProgram,
  type OwnServer,
  startOwnServer,
} from "../../testing/fixtures/network/own-server.ts";
import type { DeadLetterReader, FailedMessage } from "../dead-letter-queue.ts";
import { natsDeadLetters } from "./nats-dead-letters.ts";

const USERS = `authorization { users = [
  { user: admin, password: secret }
  { user: limited, password: secret, permissions: { publish: { deny: ["$JS.API.STREAM.MSG.GET.*", "*.orders"] } } }
  { user: unlisted, password: secret, permissions: { publish: { deny: ["$JS.API.STREAM.LIST"] } } }
  { user: confined, password: secret, permissions: { publish: { deny: ["$JS.API.CONSUMER.LIST.COPY"] } } }
] }`;

describe.skipIf(!(await hasProgram("nats-server")))("a NATS dead-letter source", () => {
  let server: OwnServer;
  beforeAll(async () => {
    server = await startOwnServer("nats-server", ({ port, folder }) => {
      const config = path.join(folder, "nats.conf");
      writeFileSync(config, USERS);
      return ["-a", "127.0.0.1", "-p", String(port), "-js", "-sd", folder, "-c", config];
    });
  });
  afterAll(() => server.stop());

  async function start({ onTestFinished, signal }: TestContext, user = "admin") {
    const address = `127.0.0.1:${server.port}`;
    const connection = await connect({ servers: address, user: "admin", pass: "secret" });
    const [client, manager] = [jetstream(connection), await jetstreamManager(connection)];
    const stream = uniqueName();
    const [subject, advisories] = [`${stream}.orders`, `${stream}-failed`];
    const createStream = async () => {
      await manager.streams.add({ name: stream, subjects: [subject] });
      await manager.consumers.add(stream, { durable_name: "billing", ack_policy: "explicit" });
    };
    const createAdvisories = () =>
      manager.streams.add({
        name: advisories,
        subjects: [`$JS.EVENT.ADVISORY.CONSUMER.MSG_TERMINATED.${stream}.*`],
      });
    await Promise.all([createStream(), createAdvisories()]);
    const queue = natsDeadLetters({ url: `nats://${user}:secret@${address}`, stream: advisories })(
      "test",
    );
    onTestFinished(async () => void (await Promise.all([queue.close(), connection.close()])));
    const count = async (name: string) => (await manager.streams.info(name)).state.messages;
    return {
      connection,
      manager,
      queue,
      stream,
      subject,
      advisories,
      createStream,
      createAdvisories,
      count,
      publish: (body: string) => client.publish(subject, body),
      async fail(body: string) {
        const before = await count(advisories);
        await client.publish(subject, body);
        (await (await client.consumers.get(stream, "billing")).next())?.term();
        await eventually("the advisory", async () => (await count(advisories)) > before);
      },
      async take(reader?: DeadLetterReader): Promise<FailedMessage> {
        const from = reader ?? (await queue.open());
        const failed = await eventually("a failure", async () => (await from.read(signal))[0]);
        await from.ack();
        return failed;
      },
    };
  }

  it("plans only a replay that fits the stream's size limit, and leaves out a marker that does not", async (context) => {
    const { manager, queue, stream, subject, count } = await start(context);
    await manager.streams.update(stream, { max_msg_size: 1_000 });
    await manager.consumers.delete(stream, "billing");
    const plan = (bytes: number) =>
      queue.planReplay(
        { body: Buffer.alloc(bytes), headers: {}, rawHeaders: [], properties: {} },
        subject,
        "m",
      );
    const headerBytes = "NATS/1.0\r\nsagascope-replay: m\r\n\r\n".length;
    const plans = await Promise.all([1_000 - headerBytes, 1_001 - headerBytes, 1_000].map(plan));
    expect(plans.map(({ message }) => message.rawHeaders.length)).toEqual([1, 0, 0]);
    for (const { send } of plans) await send();
    expect(await count(stream)).toBe(3);
    await expect(plan(1_001)).rejects.toThrow("has 1001 bytes");
  });

  it("leaves out the headers that would batch, schedule or reject a replay", async (context) => {
    const { queue, manager, stream, subject } = await start(context);
    await manager.consumers.delete(stream, "billing");
    const kept = ["tenant", "Nats-TTL"];
    const directives = [
      ...["Batch-Id", "Batch-Sequence", "Batch-Commit", "Stream-Source"],
      ...["Schedule", "Schedule-Target", "Schedule-Next", "Scheduler"],
    ];
    const names = [...kept, ...directives.map((name) => `Nats-${name}`)];
    const rawHeaders = names.map((name) => [name, "60"] as const);
    const message = { body: Buffer.from("{}"), headers: {}, rawHeaders, properties: {} };
    const { message: sent } = await queue.planReplay(message, subject, "m");
    expect(sent.rawHeaders.map(([name]) => name)).toEqual([...kept, "sagascope-replay"]);
  });

  it.for([
    ["unlisted", "cannot determine which other streams take it"],
    ["confined", "cannot determine which consumers of 'COPY' get it"],
  ] as const)(
    "still replays as user %s, and says what it may not see",
    async ([user, warning], context) => {
      const { queue, manager, stream, subject, fail, take, count } = await start(context, user);
      await manager.streams.add({ name: "COPY", sources: [{ name: stream }] });
      await fail("failed");
      const plan = await queue.planReplay((await take()).message, subject, "m");
      await manager.streams.delete("COPY");
      expect(plan.warnings.join()).toContain(warning);
      expect(plan.warnings.join()).toContain("'billing'");
      await plan.send();
      expect(await count(stream)).toBe(2);
    },
  );

  it("refuses to replay any advisory, but not another message that was published to the advisories' stream", async (context) => {
    const { queue } = await start(context);
    const refusalOf = (type: string, properties = {}) =>
      queue.findRefusal?.({
        body: Buffer.from(JSON.stringify({ type })),
        headers: {},
        rawHeaders: [],
        properties: { subject: "failed", ...properties },
      });
    expect(refusalOf("io.nats.jetstream.advisory.v1.max_deliver")).toContain("no longer held");
    expect(refusalOf("io.nats.jetstream.advisory.v1.nak")).toContain("only JetStream's advisory");
    expect(refusalOf("invoice")).toBeUndefined();
    expect(refusalOf("io.nats.jetstream.advisory.v1.nak", { sequence: 1 })).toBeUndefined();
  });

  it("attributes a header that NATS cannot send to the message, not to an outage", async (context) => {
    const { queue, manager, stream, subject } = await start(context);
    await manager.consumers.delete(stream, "billing");
    const message = {
      body: Buffer.from("{}"),
      headers: {},
      rawHeaders: [["note", "two\nlines"] as const],
      properties: {},
    };
    const { send } = await queue.planReplay(message, subject, "m");
    await expect(send()).rejects.toMatchObject({ code: "BROKER_REFUSED" });
  });

  it.for(["recreated", "purged"])(
    "does not import an unrelated message with the same sequence number from a stream that was %s",
    async (how, context) => {
      const { manager, stream, createStream, fail, publish, take } = await start(context);
      await fail("failed");
      if (how === "purged") await manager.streams.purge(stream);
      else await manager.streams.delete(stream).then(createStream);
      await publish("healthy");
      const { error, origin } = await take();
      expect([error.name, origin]).toEqual(["MessageGone", undefined]);
    },
  );

  it("gives different ids to two identical failed messages that have the same sequence number because the streams were recreated", async (context) => {
    const { manager, queue, stream, advisories, createStream, createAdvisories, fail, take } =
      await start(context);
    await fail("same");
    const first = await take();
    await manager.streams.delete(stream).then(createStream);
    await manager.streams.delete(advisories).then(createAdvisories);
    await fail("same");
    const second = await take();
    expect(second.message.properties.sequence).toBe(first.message.properties.sequence);
    expect(second.id).not.toBe(first.id);
    expect(queue.identify?.(second.message)).not.toBe(queue.identify?.(first.message));
  });

  it("reports no consumers while the one that failed is stopped, but counts it while it fetches or is busy", async (context) => {
    const { connection, manager, queue, stream, subject, fail, take, publish } =
      await start(context);
    await fail("failed");
    const { message } = await take();
    const consumers = async () => (await queue.planReplay(message, subject, "marker")).consumers;
    await manager.consumers.add(stream, { durable_name: "mail", ack_policy: "explicit" });
    await (await jetstream(connection).consumers.get(stream, "mail")).next();
    expect(await consumers()).toBe(0);

    const billing = await jetstream(connection).consumers.get(stream, "billing");
    const fetching = await billing.consume({ callback: () => undefined });
    await eventually("the fetching consumer", async () => (await consumers()) === 2);
    await fetching.close();
    await connection.flush();
    expect(await consumers()).toBe(0);

    await publish("slow");
    await billing.next();
    expect(await consumers()).toBe(2);
  });

  it("counts the JetStream failure advisories that are not yet imported, without creating a consumer", async (context) => {
    const { manager, queue, advisories, fail, take } = await start(context);
    await fail("first");
    expect(await queue.inspect()).toEqual({ messages: 1 });
    expect((await manager.streams.info(advisories)).state.consumer_count).toBe(0);
    await take();
    expect(await queue.inspect()).toEqual({ messages: 0 });
    await fail("second");
    expect(await queue.inspect()).toEqual({ messages: 1 });
  });

  it.for(["admin", "limited"])(
    "checks the permissions of user %s without publishing",
    async (user, context) => {
      const { connection, queue, stream, subject, count } = await start(context, user);
      const reportsPermissions = !connection.info?.version.startsWith("2.9.");
      const isLimited = user === "limited";
      const expected = [
        isLimited && `may not import messages of stream '${stream}'`,
        isLimited && reportsPermissions && `may not replay: publishing to '${subject}'`,
        !reportsPermissions && "cannot be checked",
      ];
      expect(await queue.checkPermissions?.([subject])).toEqual(
        expected.flatMap((text) => (text ? [expect.stringContaining(text)] : [])),
      );
      expect(await count(stream)).toBe(0);
    },
  );

  it("reports a missing publish permission based on the user permissions that the server returns", async (context) => {
    const { connection, queue, subject } = await start(context, "limited");
    // Fake the server's answer on NATS 2.9; from 2.10 on, the server answers this request itself.
    if (connection.info?.version.startsWith("2.9.")) {
      const data = { permissions: { publish: { deny: ["*.orders"] } } };
      connection.subscribe("$SYS.REQ.USER.INFO", {
        callback: (_, request) => void request.respond(JSON.stringify({ data })),
      });
      await connection.flush();
    }
    expect((await queue.checkPermissions?.([subject]))?.slice(1)).toEqual([
      `may not replay: publishing to '${subject}' is not permitted`,
    ]);
  });
});
