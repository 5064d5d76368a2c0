import { writeFileSync } from "node:fs";
import path from "node:path";
import { jetstream, jetstreamManager } from "@nats-io/jetstream";
import { connect } from "@nats-io/transport-node";
import { afterAll, beforeAll, describe, it, type TestContext } from "vitest";
import { natsBroker } from "../brokers/nats/nats-broker.ts";
import { natsDeadLetters } from "../brokers/nats/nats-dead-letters.ts";
import { redisStreamsBroker } from "../brokers/redis-streams/redis-streams-broker.ts";
import { createEnvelope } from "../envelope/create-envelope.ts";
import { encodeEnvelope } from "../envelope/encode-envelope.ts";
import { type WatchedInput, watchedInputs } from "../testing/fixtures/brokers/watched-inputs.ts";
import { uniqueName } from "../testing/fixtures/failing-services/bodies.ts";
import {
  hasProgram,
  type OwnServer,
  startOwnServer,
} from "../testing/fixtures/network/own-server.ts";
import { skipReason } from "../testing/fixtures/skip-reason.ts";

const NATS_USERS = `authorization { users = [
  { user: admin, password: secret }
  { user: pull, password: secret, permissions: { publish: { deny: ["$JS.API.CONSUMER.MSG.NEXT.>"] } } }
  { user: ack, password: secret, permissions: { publish: { deny: ["$JS.ACK.>"] } } }
] }`;
const EVENT = encodeEnvelope(createEnvelope({ type: "t", source: "/s", data: { n: 1 } }));
const isNatsMissing = !(await hasProgram("nats-server"));
const isRedisMissing = !(await hasProgram("redis-server"));

async function expectToStayFailing(
  { expect }: TestContext,
  input: WatchedInput,
  warnings: readonly unknown[],
  reason: RegExp,
): Promise<void> {
  await input.reports({ state: "failing" });
  expect(await input.statesDuring(4_000)).toEqual(["failing"]);
  expect((await input.report()).error?.message).toMatch(reason);
  expect(warnings).toHaveLength(1);
}

describe.skipIf(isNatsMissing)(
  `an input on NATS${skipReason(isNatsMissing, "nats-server")}`,
  { concurrent: true, timeout: 120_000 },
  () => {
    let server: OwnServer;
    beforeAll(async () => {
      server = await startOwnServer("nats-server", ({ port, folder }) => {
        const config = path.join(folder, "nats.conf");
        writeFileSync(config, NATS_USERS);
        return ["-a", "127.0.0.1", "-p", String(port), "-js", "-sd", folder, "-c", config];
      });
    });
    afterAll(() => server.stop());

    it.for([
      ["intake", "pull"],
      ["intake", "ack"],
      ["source", "pull"],
      ["source", "ack"],
    ])("of kind %s stays failing while it may not %s", async ([kind, user], context) => {
      const address = `127.0.0.1:${server.port}`;
      const connection = await connect({ servers: address, user: "admin", pass: "secret" });
      const stream = uniqueName();
      await (await jetstreamManager(connection)).streams.add({ name: stream, subjects: [stream] });
      await jetstream(connection).publish(stream, EVENT);
      await connection.close();
      const url = `nats://${user}:secret@${address}`;
      const { warnings, startIntake, startSource } = watchedInputs(context);
      const input =
        kind === "intake"
          ? startIntake({ broker: natsBroker({ url }), from: { stream } })
          : startSource(natsDeadLetters({ url, stream }), "test");
      await expectToStayFailing(
        context,
        input,
        warnings,
        /denied the operation: Permissions Violation/,
      );
    });
  },
);

it.skipIf(isRedisMissing)(
  `an intake on Redis stays failing while it may not read its group${skipReason(isRedisMissing, "redis-server")}`,
  { timeout: 120_000 },
  async (context) => {
    const server = await startOwnServer("redis-server", ({ port, folder }) => [
      ...["--bind", "127.0.0.1", "--port", String(port), "--dir", folder],
      ...["--user", "default", "on", "nopass", "~*", "+@all", "-xreadgroup"],
    ]);
    context.onTestFinished(() => server.stop());
    const broker = redisStreamsBroker({ url: `redis://127.0.0.1:${server.port}` });
    const { warnings, startIntake } = watchedInputs(context);
    await expectToStayFailing(
      context,
      startIntake({ broker, from: "in" }),
      warnings,
      /can't run this command|no permissions to run/,
    );
  },
);

it.skipIf(isRedisMissing)(
  `an intake on Redis is reading although it may not ping${skipReason(isRedisMissing, "redis-server")}`,
  async (context) => {
    const server = await startOwnServer("redis-server", ({ port, folder }) => [
      ...["--bind", "127.0.0.1", "--port", String(port), "--dir", folder],
      ...["--user", "default", "on", "nopass", "~*", "+@all", "-ping"],
    ]);
    context.onTestFinished(() => server.stop());
    const broker = redisStreamsBroker({ url: `redis://127.0.0.1:${server.port}` });
    await watchedInputs(context).startIntake({ broker, from: "in" }).reports({ state: "reading" });
  },
);
