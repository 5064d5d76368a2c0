import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import os from "node:os";
import path from "node:path";
import { env, execPath } from "node:process";
import { createEnvelope, type JsonObject } from "@sagascope/core";
import { createTestDatabase, eventually } from "@sagascope/core/internal/testing";
import { fromPgPool, publishEvents } from "@sagascope/core/postgres";
import { expect, it, onTestFinished } from "vitest";
import { CLI, openGuide } from "./testing/follow-guide.ts";
import { runHere } from "./testing/run-here.ts";

const GUIDE = path.join(import.meta.dirname, "../../../../docs/how-to/change-a-deployed-saga.md");

/** The services that the guide imports. Each call is a line in a ledger outside the engine. */
const SHOP = `
import { appendFileSync } from "node:fs";
const record = (what) => async ({ subject }, country) =>
  appendFileSync("ledger", [subject, what, country].join(" ").trim() + "\\n");
export const [charge, refund, insure, cancelInsurance] = ["charge", "refund", "insure", "cancelInsurance"].map(record);
`;

it("the commands in the guide 'change a deployed saga' run as written and print the output that it shows", {
  timeout: 600_000, // it starts three workers and five commands from the TypeScript sources
}, async () => {
  const database = await createTestDatabase();
  const cwd = mkdtempSync(path.join(os.tmpdir(), "sagascope-guide-"));
  const variables = {
    DATABASE_URL: database.url,
    SAGASCOPE_SEAL_KEYS: `k1:${Buffer.alloc(32, 1).toString("base64")}`,
  };
  const stops: (() => Promise<unknown>)[] = [];
  onTestFinished(async () => {
    await Promise.all(stops.map((stop) => stop()));
    rmSync(cwd, { recursive: true, force: true });
    await database.drop();
  });

  const deploy = async (): Promise<void> => {
    const worker = spawn(execPath, [CLI, "worker"], { cwd, env: { ...env, ...variables } });
    const closed = once(worker, "close");
    stops.push(() => {
      worker.kill();
      return closed;
    });
    let log = "";
    await new Promise((resolve, reject) => {
      for (const stream of [worker.stdout, worker.stderr])
        stream.on("data", (chunk) => {
          log += chunk;
          if (log.includes("worker started")) resolve(undefined);
        });
      closed.then(() => reject(new Error(log)), reject);
    });
    await stops.at(-2)?.();
  };
  const send = (type: string, subject: string, data: JsonObject = {}) =>
    publishEvents(fromPgPool(database.pool), {
      topic: "commands",
      direction: "received",
      envelopes: [createEnvelope({ type, source: "/shop", subject, data })],
    });
  const place = (subject: string, cents: number, currency: string) =>
    send("order.placed", subject, { cents, currency, address: { country: "FR" } });
  const idle = () =>
    eventually("an idle engine", async () => {
      const { rows } = await database.pool.query(
        "SELECT FROM sagascope.delivery UNION ALL SELECT FROM sagascope.effect WHERE status = 'pending'",
      );
      return rows.length === 0;
    });

  writeFileSync(path.join(cwd, "shop.js"), SHOP);
  writeFileSync(path.join(cwd, "package.json"), '{ "type": "module" }');
  const guide = openGuide(GUIDE, cwd, variables);
  await guide.followUntil("## 1.");
  await deploy();
  for (const [index, cents] of [2_000, 90_000, 3_000, 70_000].entries()) {
    await place(`order-${index + 1}`, cents, "EUR");
    await idle();
  }
  await place("order-5", 4_000, "GBP");
  await place("order-6", 80_000, "GBP");
  await place("order-7", 5_000, "JPY");
  for (const subject of ["order-1", "order-2"]) await send("parcel.delivered", subject);
  await idle();

  await guide.followUntil("## 5. Deploy");
  await deploy();
  await guide.followUntil("## If a bug pauses sagas");
  await send("order.placed", "order-8", { cents: 60_000, currency: "EUR" });
  await eventually("order-8 to use up its retries", async () => {
    // They last ten minutes from the first failure, so that is moved into the past.
    await database.pool.query(
      `UPDATE sagascope.effect SET errors = jsonb_set(errors::jsonb, '{0,at}', to_jsonb($1::text))::json
       WHERE subject = 'order-8' AND status = 'pending' AND json_array_length(errors) > 0`,
      [new Date(Date.now() - 600_000).toISOString()],
    );
    const { rows } = await database.pool.query(
      "SELECT FROM sagascope.dead_letter WHERE subject = 'order-8'",
    );
    return rows.length > 0;
  });
  await guide.followUntil("Deploy, then replay.");
  await deploy();
  await guide.followUntil();
  expect(
    await runHere(variables, ["replay-job", "preview", "--succeeded-in", "typo"]),
  ).toMatchObject({
    stderr: expect.stringContaining("job 'typo' is not a finished dry run"),
  });
  for (const subject of ["order-4", "order-6"]) await send("parcel.lost", subject);
  await idle();

  const lines = readFileSync(path.join(cwd, "ledger"), "utf8").trimEnd().split("\n");
  const bySubject = (one: string, other: string) =>
    one.slice(0, 7).localeCompare(other.slice(0, 7));
  expect(lines.toSorted(bySubject)).toEqual([
    ...["order-1 charge", "order-2 charge", "order-3 charge"],
    ...["order-4 charge", "order-4 refund"], // order-4 runs on version 1 of the saga, so it is never insured
    "order-5 charge",
    ...["order-6 insure FR", "order-6 charge", "order-6 refund", "order-6 cancelInsurance"],
    ...["order-8 insure DE", "order-8 charge"],
  ]);
});
