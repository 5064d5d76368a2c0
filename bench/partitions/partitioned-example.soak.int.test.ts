import { eventually, skipReason } from "@sagascope/core/internal/testing";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { hasProgram } from "../../packages/core/src/testing/fixtures/network/own-server.ts";
import { type Deployment, type Partitions, startPartitions } from "./start-partitions.ts";

const ACCOUNTS = Array.from({ length: 8 }, (_, at) => `account-${at}`);
const isMissing = !(await hasProgram("nats-server"));

describe.skipIf(isMissing)(`examples/partitioned${skipReason(isMissing, "nats-server")}`, () => {
  let bank: Partitions;
  let one: Deployment;
  let two: Deployment;
  /** `ada` has an account in the first database, and `bob` in the second. */
  let ada: string;
  let bob: string;

  beforeAll(async () => {
    bank = await startPartitions(2, { settings: { CLOSING_CRON: "* * * * * *" } });
    [one, two] = bank.deployments as [Deployment, Deployment];
    await Promise.all([one.startWorker(), two.startWorker()]);
  });
  afterAll(() => bank?.stop());

  const column = async ({ pool }: Deployment, text: string, ...values: string[]) =>
    (await pool.query<[string]>({ text, values, rowMode: "array" })).rows.map(([value]) => value);
  const inBoth = async (text: string, ...values: string[]) => [
    ...(await column(one, text, ...values)),
    ...(await column(two, text, ...values)),
  ];
  const STEPS = `SELECT cause_id FROM sagascope.history WHERE subject = $1 AND cause_kind = 'event' ORDER BY revision`;
  const CENTS = `SELECT sagascope.whole(snapshot)->'context'->>'cents' FROM sagascope.instance WHERE subject = $1`;
  const awaitStep = (deployment: Deployment, subject: string, id: string) =>
    eventually(`event ${id}`, async () => (await column(deployment, STEPS, subject)).includes(id));
  const awaitCents = (deployment: Deployment, subject: string, cents: number) =>
    eventually(
      `${cents} cents`,
      async () => (await column(deployment, CENTS, subject))[0] === `${cents}`,
    );

  it("processes each subject's events in only one of the two databases, in order and without duplicates", async () => {
    const idsOf = (subject: string) => [1, 2, 3, 4, 5].map((at) => `${subject}/${at}`);
    for (const at of [1, 2, 2, 3, 1, 4, 5]) {
      for (const subject of ACCOUNTS)
        await bank.send("account.deposit", subject, { cents: 20 }, `${subject}/${at}`);
    }
    for (const subject of ACCOUNTS) {
      await eventually(subject, async () =>
        (await inBoth(STEPS, subject)).includes(`${subject}/5`),
      );
      expect(await inBoth(STEPS, subject)).toEqual(idsOf(subject));
      expect(await inBoth(CENTS, subject)).toEqual(["100"]);
    }
    const owned = "SELECT subject FROM sagascope.instance WHERE machine_id = 'account'";
    [ada = ""] = await column(one, owned);
    [bob = ""] = await column(two, owned);
    expect(ACCOUNTS).toEqual(expect.arrayContaining([ada, bob]));
  });

  it("credits a transfer between databases only once, even if the relay sends the credit twice", async () => {
    await bank.run("send.mjs", "account.transfer", ada, JSON.stringify({ to: bob, cents: 30 }));
    await awaitCents(two, bob, 130);

    const received = `SELECT envelope::text FROM sagascope.event WHERE type = 'account.credit'`;
    const [credit = ""] = await column(two, received);
    await bank.resend(bob, credit);
    await bank.send("account.deposit", bob, { cents: 1 }, "after");
    await awaitStep(two, bob, "after");
    expect((await column(two, received)).length).toBeGreaterThan(1);
    expect([await inBoth(CENTS, ada), await inBoth(CENTS, bob)]).toEqual([["70"], ["131"]]);
  });

  it("handles each occurrence of a schedule once, although both databases publish it", async () => {
    const handledTwice = `
      SELECT subject FROM sagascope.event e WHERE type = 'day.ended' AND topic = 'commands'
      GROUP BY subject HAVING count(*) >= 2 AND NOT EXISTS (SELECT FROM sagascope.delivery d WHERE d.subject = e.subject)`;
    const occurrences = await eventually("three occurrences", async () => {
      const subjects = await inBoth(handledTwice);
      return subjects.length >= 3 && subjects;
    });
    for (const subject of occurrences)
      expect(await inBoth(STEPS, subject)).toEqual([`bank/${subject}`]);
    expect(await inBoth("SELECT reason FROM sagascope.dead_letter")).toEqual([]);
  });

  it("keeps processing in one database while the other is down, which catches up after it restarts", async () => {
    await two.cluster.crash();
    await bank.send("account.deposit", bob, { cents: 9 }, "while down");
    await bank.send("account.transfer", ada, { to: bob, cents: 60 }, "to the failed one");
    await awaitCents(one, ada, 10);

    await two.cluster.start();
    await eventually("the server", () => column(two, "SELECT 1").catch(() => undefined));
    await awaitCents(two, bob, 200);
    expect((await column(two, STEPS, bob)).slice(-3, -1)).toEqual(["after", "while down"]);
    expect(await inBoth("SELECT reason FROM sagascope.dead_letter")).toEqual([]);
  });
});
