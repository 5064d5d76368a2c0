// A project written for the release that produced this folder's database dump. It must keep working unchanged.
import { appendFileSync } from "node:fs";
import { defineProject, NonRetryableError, RetryPolicy, sagaBuilder } from "@sagascope/core";

/** Whether the release is writing the fixture database. Otherwise every service succeeds. */
const isRelease: boolean = process.env.MARKET_RELEASE !== undefined;
const CENTURY_MS = 3_153_600_000_000;

const hang = () => new Promise<never>(() => {});
const refuse = () => Promise.reject(new NonRetryableError("declined"));
const fail = (fields: object) => () => Promise.reject(Object.assign(new Error("failed"), fields));
const loseResponse = fail({ code: "ECONNRESET" });

/** The calls that do not succeed while the database is written, by subject, service and item. */
const FAULTS: Readonly<Record<string, () => Promise<never>>> = {
  "paying pay:b": hang,
  "recalling pay:c": refuse,
  "recalling recall:a": hang,
  "lost-item pay:b": loseResponse,
  "cancelling charge": hang,
  "retrying ship": fail({}),
  "lost charge": loseResponse,
  "approved charge": loseResponse,
  "gateway charge": fail({ status: 503 }),
  "paused charge": () => Promise.reject(new TypeError("total is undefined")),
  "stuck ship": refuse,
  "stuck refund": refuse,
};

interface Call {
  readonly subject: string;
  readonly idempotencyKey: string;
  readonly stepIdempotencyKey?: string | undefined;
  readonly item?: unknown;
}

/** A service that appends each call to the ledger of externally visible effects. */
function service(name: string) {
  return async ({ subject, item, idempotencyKey, stepIdempotencyKey }: Call): Promise<string> => {
    const call = `${subject} ${name}${item === undefined ? "" : `:${item}`}`;
    const undoes = stepIdempotencyKey === undefined ? "" : ` undoes ${stepIdempotencyKey}`;
    appendFileSync(process.env.MARKET_LEDGER ?? "", `${call} ${idempotencyKey}${undoes}\n`);
    if (isRelease) await FAULTS[call]?.();
    return isRelease ? "before" : "after";
  };
}

const order = sagaBuilder("order", { pauseOn: "programming-error" })
  .step("reserve", { invoke: service("reserve"), compensate: service("release") })
  .step("charge", { invoke: service("charge"), compensate: service("refund") })
  .step("ship", {
    invoke: service("ship"),
    retry: new RetryPolicy({ maxAttempts: 3, baseMs: 30_000, maxMs: 30_000, jitter: "none" }),
  })
  .step("notify", { invoke: service("notify") })
  .machine();

const payroll = sagaBuilder("payroll")
  .forEach("pay", {
    items: () => ["a", "b", "c"],
    concurrency: 1,
    invoke: service("pay"),
    compensate: service("recall"),
  })
  .machine();

const requesting = (id: string, timeoutMs: number) =>
  sagaBuilder(id)
    .request("debit", {
      service: "bank",
      command: `${id}.debit`,
      success: `${id}.debited`,
      timeoutMs,
      compensate: { command: `${id}.credit`, success: `${id}.credited` },
    })
    .step("confirm", { invoke: service("confirm") })
    .machine();

const trial = sagaBuilder<{ until: string }>("trial")
  .step("open", { invoke: service("open"), compensate: service("close") })
  .sleep("period", { until: ({ context }) => context.input.until })
  .step("bill", { invoke: service("bill") })
  .machine();

const report = sagaBuilder("report")
  .step("send", { invoke: service("send") })
  .machine();

export default defineProject({
  name: "market",
  machines: [
    order,
    payroll,
    requesting("transfer", CENTURY_MS),
    requesting("express", 100),
    trial,
    report,
  ],
  schedules: [
    { name: "active", cron: "* * * * *", machine: "report" },
    { name: "suspended", cron: "* * * * *", timeZone: "Europe/Berlin", machine: "report" },
  ],
});
