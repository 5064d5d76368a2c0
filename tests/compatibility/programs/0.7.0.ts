// A program written against release 0.7.0 (commit abd9075b). It must keep compiling and running unchanged.
// DATABASE_URL=<an empty database> node --import sagascope/register 0.7.0.ts
import assert from "node:assert/strict";
import {
  type Client,
  createClient,
  defineProject,
  type LookupResult,
  PendingError,
  recommendedOptions,
  type StepOutcome,
  sagaBuilder,
  type WakeOptions,
} from "sagascope";
import { silentLogger } from "sagascope/core";
import { createMemoryEngine } from "sagascope/testing";
import { migrate, startWorker } from "sagascope/worker";

const DAY_MS = 86_400_000;
const WAIT = { timeoutMs: 120_000 };

/** An application's wrapper. It stops compiling if `Client` gains a required member. */
class LoggingClient implements Client {
  readonly log: string[] = [];
  readonly #inner: Client;

  constructor(inner: Client) {
    this.#inner = inner;
  }

  start: Client["start"] = (machine, subject, ...rest) =>
    this.#for("start").start(machine, subject, ...rest);
  send: Client["send"] = (...args) => this.#for("send").send(...args);
  cancel: Client["cancel"] = (...args) => this.#for("cancel").cancel(...args);
  get: Client["get"] = (...args) => this.#for("get").get(...args);
  result: Client["result"] = (...args) => this.#for("result").result(...args);
  step: Client["step"] = (...args) => this.#for("step").step(...args);
  watch: Client["watch"] = (...args) => this.#for("watch").watch(...args);
  wake: Client["wake"] = (machine, subject, options?: WakeOptions) =>
    this.#for("wake").wake(machine, subject, options);

  close(): Promise<void> {
    return this.#for("close").close();
  }

  #for(method: string): Client {
    this.log.push(method);
    return this.#inner;
  }
}

/** It has no default case, so it stops compiling if the union grows. */
function pageOf(outcome: StepOutcome<string>): string {
  switch (outcome.status) {
    case "succeeded":
      return outcome.result;
    case "pending":
      return String(outcome.data);
    case "skipped":
    case "failed":
      return "/basket";
  }
}

const debits: string[] = [];
const statuses = new Map<string, "applied" | "refused">();

const checkout = sagaBuilder("checkout", recommendedOptions)
  .step("debit", {
    pendingMs: 14 * DAY_MS,
    abortAfterMs: DAY_MS,
    async invoke({ subject }): Promise<string> {
      debits.push(subject);
      throw new PendingError("/bank");
    },
    async lookup({ subject }): Promise<LookupResult<string>> {
      const found = statuses.get(subject) ?? "pending";
      return found === "applied" ? { found, result: "/receipt" } : { found };
    },
    abort: async ({ subject }) => statuses.set(subject, "refused"),
  })
  .machine();

const project = defineProject({ name: "shop", machines: [checkout] });
const engine = createMemoryEngine(project);

await engine.client.start(checkout, "abandoned", {});
await engine.advance(2 * DAY_MS);
assert.equal(pageOf(await engine.client.step(checkout, "abandoned", "debit")), "/basket");
assert.equal((await engine.client.get(checkout, "abandoned"))?.ledger?.[0]?.state, "refused");

const databaseUrl = process.env.DATABASE_URL ?? "";
await migrate({ databaseUrl, require: "0.7.0" });
const worker = await startWorker(project, { databaseUrl, logger: silentLogger, migrate: false });
const client = new LoggingClient(createClient({ databaseUrl }));

await client.start(checkout, "paid", {});
assert.equal(pageOf(await client.step(checkout, "paid", "debit", WAIT)), "/bank");
statuses.set("paid", "applied");
await client.wake(checkout, "paid");
assert.deepEqual(await client.result(checkout, "paid", WAIT), { debit: "/receipt" });
assert.deepEqual(debits, ["abandoned", "paid"]);

await worker.stop();
await client.close();
assert.deepEqual(client.log, ["start", "step", "wake", "result", "close"]);
console.log("done");
