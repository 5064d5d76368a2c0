import { describe, it } from "vitest";
import { plainBrokers } from "../../packages/core/src/testing/fixtures/brokers/plain-producers.ts";
import { skipReason } from "../../packages/core/src/testing/fixtures/skip-reason.ts";
import { openDefaultShop } from "./default-shop.ts";

const ordersOf = (name: string, length: number): string[] =>
  Array.from({ length }, (_, at) => `${name}-${at}`);
const orders = (name: string, state: string): string =>
  `sagascope.instance WHERE subject LIKE '${name}-%' AND states = '{${state}}'`;

describe.concurrent("two workers with default settings", { timeout: 900_000 }, async () => {
  for (const broker of await plainBrokers())
    it.skipIf(broker.isMissing)(
      `lose, repeat and reorder no message on ${broker.name}${skipReason(broker.isMissing, broker.name)}`,
      async ({ expect, onTestFinished, onTestFailed }) => {
        const shop = await openDefaultShop(broker);
        onTestFinished(shop.close);
        onTestFailed(() => console.error(shop.log()));
        const expectEveryCreditOnce = async (after: string): Promise<void> => {
          const { applied, sent } = await shop.readCredits();
          expect.soft(applied, `the credits after ${after}`).toEqual(sent);
        };
        await Promise.all([shop.addWorker(), shop.addWorker()]);

        await shop.sendAll(["placed", "reserved", "paid"], ordersOf("healthy", 20));
        await shop.credit(100);
        await expectEveryCreditOnce("a healthy day");
        await shop.until(
          "sagascope.instance WHERE machine_id = 'order' AND status <> 'active'",
          20,
        );
        expect.soft(await shop.count(orders("healthy", "paid"))).toBe(20);
        expect.soft(await shop.openLetters(), "a healthy day").toEqual([]);
        const warnings = shop.log().match(/^.*"level":"(warn|error)".*$/gm) ?? [];
        // The test's Kafka has a single node, of which each worker rightly warns.
        const singleNode = Array(broker.name === "Kafka" ? 2 : 0);
        expect.soft(warnings).toEqual(singleNode.fill(expect.stringContaining("has one replica")));

        await shop.sendAll(["placed", "paid", "reserved"], ordersOf("early", 3));
        await shop.sendAll(["reserved"], ordersOf("unstarted", 3));
        await shop.until("sagascope.timer WHERE pre_start_event IS NOT NULL", 3);
        expect.soft(await shop.count(orders("unstarted", "new")), "without a start").toBe(0);
        await shop.sendAll(["placed"], ordersOf("unstarted", 3));
        await shop.until(orders("early", "paid"), 3);
        await shop.until(orders("unstarted", "paying"), 3);
        await shop.sendAll(["paid"], ordersOf("unstarted", 3));
        await shop.until(orders("unstarted", "paid"), 3);
        expect.soft(await shop.openLetters(), "early events").toEqual([]);

        await shop.loseAcknowledgement();
        await shop.credit(10);
        await expectEveryCreditOnce("a lost acknowledgement");

        const [crashed, replaced] = shop.live();
        await Promise.all([shop.credit(100), crashed?.kill()]);
        await shop.addWorker();
        await Promise.all([shop.credit(100), replaced?.terminate(), shop.addWorker()]);
        await replaced?.ended;
        await expectEveryCreditOnce("a crash and a deploy");

        const [punctual, unpaid] = [ordersOf("punctual", 20), ordersOf("unpaid", 3)];
        await shop.sendAll(["placed", "reserved"], [...punctual, ...unpaid]);
        await shop.until("sagascope.timer", 23);
        await Promise.all(shop.live().map((worker) => worker.kill()));
        await shop.credit(100);
        await shop.sendAll(["paid"], punctual);
        expect(await shop.count("sagascope.timer WHERE due_at < now()"), "paid in time").toBe(0);
        await shop.until("sagascope.timer WHERE due_at > now() - interval '6 s'", 0);
        await Promise.all([shop.addWorker(), shop.addWorker()]);
        await shop.until("sagascope.timer", 0);
        expect.soft(await shop.count(orders("punctual", "paid")), "after an outage").toBe(20);
        expect.soft(await shop.count(orders("unpaid", "expired")), "after an outage").toBe(3);
        await expectEveryCreditOnce("an outage");

        // Each credit has been applied, so a dead letter can only be its redelivery. RabbitMQ alone gives that no id.
        const letters = (await shop.openLetters()).map(({ eventType }) => eventType);
        const repeats = broker.name === "RabbitMQ" ? letters.map(() => "credited") : [];
        expect(letters).toEqual(repeats);
      },
    );
});
