import { Queue, Worker } from "bullmq";
import { afterAll, beforeAll, describe, expect, it, type TestContext } from "vitest";
import { eventually } from "../../testing/fixtures/eventually.ts";
import { uniqueName } from "../../testing/fixtures/failing-services/bodies.ts";
import {
  hasProgram,
  type OwnServer,
  startOwnServer,
} from "../../testing/fixtures/network/own-server.ts";
import { redisCommands } from "../redis-streams/redis-commands.ts";
import { bullMqDeadLetters } from "./bullmq-dead-letters.ts";

describe.skipIf(!(await hasProgram("redis-server")))(
  "a BullMQ dead-letter source with a restricted Redis user",
  () => {
    let server: OwnServer;
    beforeAll(async () => {
      server = await startOwnServer("redis-server", ({ port, folder }) => [
        "--bind",
        "127.0.0.1",
        "--port",
        String(port),
        "--dir",
        folder,
      ]);
    });
    afterAll(() => server.stop());

    /** Create a queue with one failed job, and a source whose Redis user has the ACL `rules`. */
    async function start({ onTestFinished }: TestContext, rules: string) {
      const [name, address] = [uniqueName(), `127.0.0.1:${server.port}`];
      const connection = { url: `redis://${address}` };
      const admin = redisCommands({ ...connection, timeoutMs: 30_000 });
      await admin.send([
        "ACL",
        "SETUSER",
        name,
        "on",
        ">secret",
        ...rules.replace("QUEUE", name).split(" "),
      ]);
      const queue = new Queue(name, { connection });
      const worker = new Worker(name, () => Promise.reject(new Error("down")), { connection });
      await queue.add("export", {});
      await eventually("the failure", async () => (await queue.getFailedCount()) === 1);
      await worker.close();
      const source = bullMqDeadLetters({ url: `redis://${name}:secret@${address}`, queue: name })(
        "test",
      );
      onTestFinished(
        async () => void (await Promise.all([source.close(), queue.close(), admin.close()])),
      );
      return { queue, source, admin };
    }

    it.for([
      ["~bull:QUEUE:* +@read +@scripting +@connection", ["may not replay"]],
      ["~other:* +@all", ["may not import", "may not replay"]],
      ["~* +@all -@scripting", ["may not import or replay"]],
    ] as const)(
      "reports the operations that the ACL rules %s forbid",
      async ([rules, problems], context) => {
        const { source } = await start(context, rules);
        expect((await source.checkPermissions?.([]))?.map((text) => text.split(":")[0])).toEqual(
          problems,
        );
      },
    );

    it("reports a failed job whose private fields it does not know, instead of skipping it", async (context) => {
      const { queue, source, admin } = await start(context, "~* +@all");
      await admin.send(["DEL", `bull:${queue.name}:1`]);
      expect(await (await source.open()).read(context.signal)).toEqual([]);
      await admin.send(["HSET", `bull:${queue.name}:1`, "packed", "{}"]);
      await expect((await source.open()).read(context.signal)).rejects.toThrow(
        "none of the fields",
      );
    });

    it("counts a Python BullMQ worker as a consumer, recognising it by its Redis connection name", async (context) => {
      const { queue, source, admin } = await start(context, "~* +@all");
      const failed = await (await source.open()).read(context.signal);
      const counts = () =>
        Promise.all(
          failed.map(
            async ({ message }) => (await source.planReplay(message, queue.name, "")).consumers,
          ),
        );
      await admin.send(["CLIENT", "SETNAME", `bull:${queue.name}-other`]);
      await eventually("the closed worker to disconnect", async () => (await counts())[0] === 0);
      await admin.send(["CLIENT", "SETNAME", `bull:${queue.name}:w:python`]);
      expect(await counts()).toEqual([1]);
    });

    it("can replay jobs with only the documented permissions, and fails to look up job states once the queue is deleted", async (context) => {
      const rules = "~bull:QUEUE:* +@read +@write +@scripting +@connection +info";
      const { queue, source } = await start(context, rules);
      expect(await source.checkPermissions?.([])).toEqual([]);
      const messages = (await (await source.open()).read(context.signal)).map(
        ({ message }) => message,
      );
      expect(await source.findStates?.(messages)).toEqual(["failed"]);
      for (const message of messages)
        await (await source.planReplay(message, queue.name, "")).send();
      expect(await source.findStates?.(messages)).toEqual(["retried"]);
      await queue.obliterate({ force: true });
      await expect(source.findStates?.(messages)).rejects.toThrow("does not exist");
    });
  },
);
