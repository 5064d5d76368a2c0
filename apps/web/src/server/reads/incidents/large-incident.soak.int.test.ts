import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import os from "node:os";
import path from "node:path";
import { type Client, createClient, type Engine } from "@sagascope/core";
import { eventually, startTestEngine } from "@sagascope/core/internal/testing";
import { afterAll, beforeAll, expect, it, vi } from "vitest";
import shop, { booked, type Faults } from "../../../../../../e2e/fixtures/outage-shop.ts";
import type { Part } from "../../../../../../packages/core/src/operations/incidents/incident.ts";
import { runHere } from "../../../../../worker/src/cli/testing/run-here.ts";
import { openTestDatabase, type WebTestDatabase } from "../../testing/open-test-database.ts";
import { actorAs, callerAs } from "../../trpc/testing/caller-as.ts";

const reason = "the bank is back";
const bank = mkdtempSync(path.join(os.tmpdir(), "bank-"));
const setFaults = (faults: Faults) =>
  writeFileSync(path.join(bank, "faults"), JSON.stringify(faults));
let database: WebTestDatabase;
let engine: Engine;
let client: Client;
const api = (...machines: string[]) =>
  callerAs("responder", {
    ...database,
    actor: { ...actorAs("responder"), machines: machines[0] ? machines : undefined },
  });

beforeAll(async () => {
  database = await openTestDatabase();
  vi.stubEnv("BANK_DIR", bank);
  engine = await startTestEngine(database, shop, { timings: { effectLeaseMs: 120_000 } });
  client = createClient({ databaseUrl: database.url });
}, 120_000);
afterAll(async () => {
  await client.close();
  await engine.stop();
  await database.drop();
  rmSync(bank, { recursive: true });
});

async function start(machine: string, prefix: string, count: number): Promise<string[]> {
  const orders = Array.from({ length: count }, (_, n) => `${prefix}-${n}`);
  for (const order of orders) await client.start(machine, order, { order });
  return orders.sort();
}

/** Waits for a machine's rows as a role that is limited to it, and checks that each number is the length of its list. */
async function listed(machine: string, ...expected: string[]): Promise<Part[]> {
  let parts: Part[] = [];
  const kindOf = (part: Part) =>
    part.kind === "letters" ? (part.filter.evidence ?? part.work.reason) : part.kind;
  const read = async () => {
    const { incidents, quiet } = await api(machine).incidents.list({});
    const rows = [...incidents, ...quiet];
    parts = rows.flatMap((row) => row.parts);
    return rows.map(
      (row) => `${row.error}: ${row.parts.map((part) => `${part.count} ${kindOf(part)}`)}`,
    );
  };
  await expect.poll(read, { timeout: 45_000, interval: 500 }).toEqual(expected);
  for (const part of parts) {
    const { rows } = await (part.kind === "letters"
      ? api(machine).deadLetters.list({ filter: part.filter })
      : api(machine).instances.list({ filter: part.filter }));
    expect(rows).toHaveLength(part.count);
  }
  return parts;
}

const done = ({ id }: { id: string }) =>
  eventually("the job's end", async () =>
    (await api().replayJobs.get({ id })).state === "done" ? { id } : undefined,
  );

async function onLetters(filter: object | undefined, purpose: "replay" | "lookup" = "replay") {
  const { id: selectionId, hash } = await api().replayJobs.preview({ ...filter, purpose });
  return done(await api().replayJobs.start({ selectionId, hash, reason }));
}

async function onInstances(filter: object | undefined, kind: "retry" | "restart" | "resume") {
  const { id: selectionId, hash } = await api().instanceJobs.preview({
    machine: "gift",
    ...filter,
    action: { kind },
  });
  return done(await api().instanceJobs.start({ selectionId, hash, reason }));
}

const LOCKED = "Several causes, such as “account of … is locked”";
const CLOSED = "Several causes, such as “account of … is closed”";

it.each([
  ["rental", "paused"],
  ["plan", "retrying"],
])(
  "folds the small causes of %s, and repairs them without the large one",
  async (machine, kind) => {
    setFaults({ [`charge ${machine}-named`]: "locked", charge: "down" });
    const named = await start(machine, `${machine}-named`, 10);
    await start(machine, `${machine}-out`, 5);
    const outage = `bank answered 503 for <id>: 5 ${kind}`;
    const [fold] = await listed(machine, `${LOCKED}: 10 ${kind}`, outage);
    expect(fold?.fold).toMatchObject({ causeCount: 10, causes: { length: 8 } });

    setFaults({});
    await (kind === "paused" ? onLetters(fold?.filter) : onInstances(fold?.filter, "retry"));

    await listed(machine, outage);
    expect(booked(bank, "charge", machine)).toEqual(named);
  },
);

it("folds failed refunds and refused orders, repairs each fold as a whole, and counts later arrivals", async () => {
  setFaults({ ship: "refused", refund: "refused" });
  const orders = await start("gift", "gift", 6);
  const [failed] = await listed("gift", `${CLOSED}: 6 dead_letter_state`);
  setFaults({ "ship late": "refused" });
  await onInstances({ cause: Object(failed?.filter).cause, phase: "failed" }, "resume");
  expect(booked(bank, "refund", "gift")).toEqual(orders);

  const [refused] = await listed("gift", `${CLOSED}: 6 compensated`);
  const job = await onInstances(refused?.filter, "restart");
  expect(booked(bank, "ship", "gift")).toEqual(orders);
  expect(await api().replayJobs.arrivedSince(job)).toBe(0);
  await start("gift", "late", 2);
  await expect.poll(() => api("gift").replayJobs.arrivedSince(job), { timeout: 45_000 }).toBe(2);
});

it("counts unknown outcomes by their evidence, and takes a bulk answer only for one evidence", async () => {
  setFaults({ "charge unseen": "dropped", charge: "lost", ask: "down" });
  await start("ticket", "unasked", 3);
  const found = await start("ticket", "found", 2);
  await start("ticket", "unseen", 1);
  await listed("ticket", "socket hang up: 6 not_asked");
  setFaults({});
  for (const q of ["found", "unseen"]) await onLetters({ q }, "lookup");
  const [, applied] = await listed("ticket", "socket hang up: 3 not_asked,2 applied,1 not_found");

  const answer = (...more: string[]) =>
    runHere({ DATABASE_URL: database.url }, [
      "replay-job",
      "preview",
      "--answer",
      "no-effect",
      ...more,
    ]);
  expect((await answer()).stderr).toContain("(3 not asked, 2 found in effect, 1 not found)");
  expect((await answer("--evidence", "not_found")).stdout).toMatch(/evidence +1 not_found$/m);
  await onLetters(applied?.filter);
  expect(booked(bank, "refund", "found")).toEqual(found);
  expect(booked(bank, "refund", "un")).toEqual([]);
  await listed("ticket", "socket hang up: 3 not_asked,1 not_found,2 compensated");
});

it("does not call a charge not found because of a lookup that preceded its last attempt", async () => {
  setFaults({ charge: "dropped" });
  await start("ticket", "resent", 1);
  const count = async () =>
    (await api().deadLetters.facets({ filter: { q: "resent", evidence: "not_asked" } })).letters;
  await expect.poll(count, { timeout: 45_000 }).toBe(1);
  expect(booked(bank, "ask", "resent")).toContain("resent-0");
});

it("titles a paused step with its call's error, and not with its lookup's", async () => {
  setFaults({ charge: "lost", ask: "down" });
  await start("booking", "booking", 2);
  await listed("booking", "socket hang up: 2 paused");
});

it("names the sagas above a child, as far as the role may see them", async () => {
  setFaults({ charge: "down" });
  await start("order", "order", 1);
  await listed("payment", "bank answered 503 for order-0: 1 paused");
  const parentsFor = async (...machines: string[]) =>
    (await api(...machines).incidents.list({})).incidents.find(
      ({ consumer }) => consumer === "payment",
    )?.parents;
  expect([await parentsFor(), await parentsFor("payment")]).toEqual([[["order"]], [[]]]);
});

it("lists an unknown outcome first, beyond the limit of 100 larger groups", async () => {
  await database.pool.query(`
    INSERT INTO sagascope.dead_letter (id, project, consumer, work_key, source, reason, subject, event_type, attempts, errors, fingerprint, cause_title)
    SELECT 'l' || n, 'shop', 'relay' || n % 120, 'w' || n, 'relay', 'max_attempts', 's', 't', 1, '[]', 'f', 'down' FROM generate_series(1, 1200) n`);
  const { incidents, unlisted } = await api().incidents.list({});
  expect(incidents[0]).toMatchObject({ consumer: "ticket", isHarmful: true });
  expect(unlisted).toBeGreaterThanOrEqual(20);
});
