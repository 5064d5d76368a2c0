import { writeFileSync } from "node:fs";
import path from "node:path";
import { eventually, skipReason } from "@sagascope/core/internal/testing";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import {
  isRabbitMissing,
  type OwnRabbit,
  startOwnRabbit,
} from "../../../../../../packages/core/src/testing/fixtures/brokers/own-rabbitmq.ts";
import {
  type RabbitTopology,
  rabbitTopology,
} from "../../../../../../packages/core/src/testing/fixtures/failing-services/rabbitmq-topology.ts";
import { freePort } from "../../../../../../packages/core/src/testing/fixtures/network/free-port.ts";
import { hasProgram } from "../../../../../../packages/core/src/testing/fixtures/network/own-server.ts";
import { runHere } from "../../../cli/testing/run-here.ts";
import { typeErrorsOf, userFolder, WAIT } from "./testing/user-folder.ts";

const PASSWORD = "pass/word@$tr0ng";
const VHOST = encodeURIComponent("shop/eu");
const QUEUES = ["payment", "stock", "mailer", "invoices", "payment.dlq", "unrouted"];
const isMissing = (await isRabbitMissing()) || !(await hasProgram("script"));

describe.skipIf(isMissing)(
  `init --from on RabbitMQ${skipReason(isMissing, "RabbitMQ and script")}`,
  { timeout: 600_000 },
  () => {
    let rabbit: OwnRabbit;
    let management: string;
    let connection: RabbitTopology;
    let channel: RabbitTopology["channel"];
    const urlOf = (user = "ada", password = PASSWORD) =>
      `amqp://${user}:${encodeURIComponent(password)}@127.0.0.1:${rabbit.port}/${VHOST}`;
    const init = (url = urlOf()) => ["init", "--from", url, "--management", management];
    const api = (route: string, body?: object) =>
      fetch(`${management}/api/${route}`, {
        headers: {
          authorization: `Basic ${btoa("guest:guest")}`,
          "content-type": "application/json",
        },
        ...(body && { method: "PUT", body: JSON.stringify(body) }),
      });
    const ownQueues = async () => {
      const queues = (await (await api(`queues/${VHOST}`)).json()) as { name: string }[];
      return queues.map(({ name }) => name).filter((name) => name.startsWith("sagascope.init"));
    };
    const depths = () =>
      Promise.all(QUEUES.map(async (queue) => (await channel.checkQueue(queue)).messageCount));
    const purge = () => Promise.all(QUEUES.map((queue) => channel.purgeQueue(queue)));

    /** Spring services on a direct exchange, and a MassTransit service behind two fanout exchanges. */
    async function placeOrder(id: number): Promise<void> {
      const send = (exchange: string, key: string, body: object, headers = {}) =>
        channel.publish(exchange, key, Buffer.from(JSON.stringify(body)), { headers });
      send("shop", "payment", { id, customerId: 3 }, { __TypeId__: "com.shop.OrderPlaced" });
      send("shop", "stock", { id: id + 50, orderId: id }, { __TypeId__: "com.shop.PaymentTaken" });
      send("shop", "stock", { orderId: id }, { __TypeId__: "com.shop.OrderConfirmed" });
      send("Shop:Shipped", "", {
        messageType: ["urn:message:Shop:Shipped"],
        message: { orderId: id },
      });
      send("shop", "unbound", { orderId: id });
      await channel.waitForConfirms();
    }

    beforeAll(async () => {
      const port = await freePort();
      management = `http://127.0.0.1:${port}`;
      const settings = [
        "management.tcp.ip = 127.0.0.1",
        `management.tcp.port = ${port}`,
        "management_agent.disable_metrics_collector = true", // as in Docker's plain image
      ];
      rabbit = await startOwnRabbit(undefined, settings, ["rabbitmq_management"]);
      await eventually(
        "the management API",
        () =>
          api("overview").then(
            ({ ok }) => ok,
            () => false,
          ),
        WAIT.timeout,
      );
      await api(`vhosts/${VHOST}`, {});
      const all = { configure: ".*", write: ".*", read: ".*" };
      const least = { configure: "^sagascope\\.", write: "^sagascope\\.", read: "^(?!secret)" };
      await api(`permissions/${VHOST}/guest`, all);
      for (const [user, tags] of [
        ["ada", "management"],
        ["untagged", ""],
        ["reader", "management"],
      ]) {
        await api(`users/${user}`, { password: PASSWORD, tags });
        await api(
          `permissions/${VHOST}/${user}`,
          user === "reader" ? { ...least, configure: "^$" } : least,
        );
      }
      connection = await rabbitTopology(urlOf("guest", "guest"));
      channel = connection.channel;
      for (const name of ["rest", "dlx", "Shop:Shipped", "mailer", "secret"])
        await channel.assertExchange(name, "fanout");
      await channel.assertExchange("shop", "direct", { alternateExchange: "rest" });
      for (const queue of QUEUES) await channel.assertQueue(queue);
      const definition = { "dead-letter-exchange": "dlx" };
      await api(`policies/${VHOST}/failures`, {
        pattern: "^payment$",
        definition,
        "apply-to": "queues",
      });
      for (const queue of ["payment", "stock"]) await channel.bindQueue(queue, "shop", queue);
      await channel.bindQueue("payment.dlq", "dlx", "");
      await channel.bindQueue("unrouted", "rest", "");
      for (const exchange of ["mailer", "secret"]) await channel.bindQueue("mailer", exchange, "");
      await channel.bindExchange("mailer", "Shop:Shipped", "");
    }, 300_000);
    afterAll(async () => {
      await connection?.close();
      await rabbit?.stop();
    });

    it.each([
      ["is quiet", () => [...init(), "--listen", "1"], "no message arrived in 1 s"],
      ["refuses the password", () => init(urlOf("ada", "wrong/word")), "denied"],
      ["refuses the sampler's queue", () => init(urlOf("reader")), "queues named sagascope.init.*"],
      ["hides its topology", () => init(urlOf("untagged")), "Give it the tag 'management'"],
      [
        "has no management API",
        async () => [...init(), "--management", `http://127.0.0.1:${await freePort()}`],
        "rabbitmq-plugins enable",
      ],
      [
        "is unreachable",
        async () => init(`amqp://ada:word@127.0.0.1:${await freePort()}`),
        "ECONNREFUSED",
      ],
    ])("writes nothing, and says why, if the broker %s", async (_, argv, reason) => {
      const folder = userFolder();
      const { code, stderr } = await runHere({}, await argv(), folder.cwd);
      expect([code, folder.files()]).toEqual([1, []]);
      expect(stderr).toContain(reason);
      expect(stderr).not.toMatch(/word|unexpected/);
      await expect.poll(ownQueues, WAIT).toEqual([]);
    });

    it.each(["Listening", "Is that the order id?"])(
      "writes nothing after Ctrl-C at '%s'",
      async (prompt) => {
        const folder = userFolder();
        const run = folder.start(init(), { isTerminal: true });
        await run.prints("Listening");
        await placeOrder(1);
        if (prompt !== "Listening") {
          await run.prints("4 messages so far");
          run.type("\n");
        }
        await run.prints(prompt);
        run.type("\x03");
        expect(await run.ended).toMatchObject({
          code: 1,
          text: expect.stringContaining("interrupted; nothing was written"),
        });
        expect(folder.files()).toEqual([]);
        await expect.poll(ownQueues, WAIT).toEqual([]);
      },
    );

    it("takes another field at the prompt, and keeps an existing .env", async () => {
      const folder = userFolder();
      writeFileSync(path.join(folder.cwd, ".env"), "OTHER=1\n");
      const run = folder.start(init(), { isTerminal: true });
      await run.prints("Listening");
      await placeOrder(1);
      await run.prints("4 messages so far");
      for (const [keys, next] of [
        ["\n", "Is that the order id?"],
        ["n\n", "Which is the order id?"],
        ["nothing\n", "no sampled message has nothing"],
        ["customerId\n", "found in 1 of 4"],
        ["y\n", "Are those the event types?"],
        ["nothing\n", "Which is the event type?"],
        ["exchange,routingKey\n", "shop.payment"],
        ["y\n", "add to .env: SAGASCOPE_KEEP_EVENTS=30d"],
      ] as const) {
        run.type(keys);
        await run.prints(next);
      }
      expect(folder.read("sagascope.config.ts")).toContain('subjectFrom: "/customerId"');
      expect(folder.read(".env")).toBe("OTHER=1\n");
    });

    it("writes a configuration that follows orders and takes no message, without a terminal", async () => {
      await purge();
      const folder = userFolder();
      const run = folder.start([...init(), "--listen", "10"]);
      await run.prints("Listening");
      for (const id of [1, 2, 3]) await placeOrder(id);
      const { code, text } = await run.ended;
      expect(code, text).toBe(0);
      expect(text).toContain("found in 12 of 12 messages (3 orders)");
      expect(text).toContain("queue invoices: only the default exchange reaches it");
      expect(text).toContain("exchange secret: the account may not read it");
      expect(await depths()).toEqual([3, 6, 3, 0, 0, 3]);
      await expect.poll(ownQueues, WAIT).toEqual([]);

      const config = folder.read("sagascope.config.ts");
      expect(folder.files()).toEqual([".env", "sagascope.config.ts"]);
      expect(folder.read(".env")).toBe("SAGASCOPE_KEEP_EVENTS=30d\n");
      expect(config + text).not.toContain("tr0ng");
      expect(await typeErrorsOf([config])).toEqual([]);
      const again = folder.start([...init(), "--listen", "3"]);
      await again.prints("Listening");
      await placeOrder(4);
      expect(await again.ended).toMatchObject({
        code: 0,
        text: expect.stringContaining("covers everything that was sampled"),
      });
      expect(folder.read("sagascope.config.ts")).toBe(config);

      expect(await runHere({}, ["up"], folder.cwd)).toMatchObject({
        code: 2,
        stderr: expect.stringContaining("set SAGASCOPE_BROKER_PASSWORD"),
      });
      const up = folder.start(["up", "--port", "0"], { isTerminal: true });
      await up.prints("password:");
      up.type("hidden\x03");
      expect(await up.ended).toMatchObject({
        code: 2,
        text: expect.not.stringContaining("hidden"),
      });

      await purge();
      const { expectRows } = await folder.startWorker(4, { SAGASCOPE_BROKER_PASSWORD: PASSWORD });
      await placeOrder(42);
      await expectRows("SELECT subject, type FROM sagascope.event ORDER BY type").toEqual([
        "order-42 com.shop.OrderConfirmed",
        "order-42 com.shop.OrderPlaced",
        "order-42 com.shop.PaymentTaken",
        "order-42 urn:message:Shop:Shipped",
      ]);
      channel.reject(
        await eventually("the payment's message", () => channel.get("payment")),
        false,
      );
      await expectRows("SELECT consumer, subject FROM sagascope.dead_letter").toEqual([
        "payment order-42",
      ]);
      expect(await depths()).toEqual([0, 2, 1, 0, 1, 1]);
    });
  },
);
