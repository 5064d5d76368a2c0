// Judges an erasure by the customers' markers alone. It knows nothing of how the erasure finds its rows.

import { expect, it, onTestFinished } from "vitest";
import type {
  Erasure,
  ErasureTarget,
} from "../../../packages/core/src/operations/erasure/erasure.ts";
import { planErasure } from "../../../packages/core/src/stores/postgres/erasure/plan-erasure.ts";
import { runErasure } from "../../../packages/core/src/stores/postgres/erasure/run-erasure.ts";
import { fromPgPool } from "../../../packages/core/src/stores/postgres/sql.ts";
import { createTestDatabase } from "../../../packages/core/src/testing/fixtures/postgres/test-database.ts";
import { TEST_SEAL_KEYS } from "../../../packages/core/src/testing/fixtures/postgres/test-engine.ts";
import { nameOf } from "../companies/company.ts";
import { generateCompany } from "../companies/generate.ts";
import type { Variant } from "../companies/styles.ts";
import { CUSTOMERS, type Customer, FIELD, getCustomer, hasMarker } from "./customers.ts";
import { type Owners, runMarkedCompany } from "./marked-company.ts";
import { readAllRows, type StoredRow } from "./stored-rows.ts";

/** The judge proves nothing about a table that its customers never reach. */
const REACHED = [
  "audit_value",
  "dead_letter",
  "dead_letter_occurrence",
  "effect",
  "event",
  "history",
  "instance",
  "instance_address",
  "instance_field",
  "letter_selection",
  "operator_command",
  "replay_job",
  "scheduled_event",
];

/** Erase one customer of each company by her name, and then another by his address. */
export function erasureContract(trials: readonly (Variant & { readonly seed: number })[]): void {
  it.each(trials)(
    "erases all of one customer's data and nobody else's (seed $seed, $ids ids, $machines machines)",
    async ({ seed, ...variant }) => {
      const database = await createTestDatabase();
      onTestFinished(() => database.drop());
      const owners = await runMarkedCompany(database, generateCompany(seed), variant);
      const sql = fromPgPool(database.pool);
      let rows = await readAllRows(database.pool);

      const reports: [Customer, Erasure][] = [];

      const erase = async (customer: Customer, target: ErasureTarget): Promise<StoredRow[]> => {
        const dryRun = (more: ErasureTarget) =>
          planErasure(sql, { ...target, ...more, endRunning: true, actor: "dpo" }, TEST_SEAL_KEYS);
        const leaveOut = strangersIn(await dryRun({}), customer, owners, rows);
        const report = await dryRun({ leaveOut });
        reports.push([customer, report]);
        const own = reports.flatMap(([one, each]) => (one === customer ? [each] : []));
        const request = { ...report, actor: "dpo", reason: "request 17" };
        const done = await runErasure(sql, request, TEST_SEAL_KEYS);
        expect(done.words.remains).toEqual(report.words.remains);
        const before = rows;
        rows = await readAllRows(database.pool);
        const texts = new Set(rows.map(({ text }) => text));
        const lost = before.filter(
          (row) => isOthers(row, customer, owners) && !texts.has(row.text),
        );
        const left = rows.filter(({ text }) => hasMarker(text, customer));
        expect({
          "other customers' rows that changed": lost.map(describeRow),
          "rows that remain unreported": left
            .filter((row) => !own.some((each) => isReported(row, each, customer, rows)))
            .map(describeRow),
        }).toEqual({ "other customers' rows that changed": [], "rows that remain unreported": [] });
        return left;
      };

      const [first, second] = [getCustomer(seed % 3), getCustomer((seed + 1) % 3)];
      const reached = rows.filter(({ text }) => hasMarker(text, first)).map(({ table }) => table);
      expect([...new Set(reached)]).toEqual(expect.arrayContaining(REACHED));
      const byName = { field: FIELD, value: first.name };
      await erase(first, byName);
      await erase(first, { ...byName, address: first.email, includeMentions: true }).then((left) =>
        expect(left.filter((row) => isIdentified(row, first)).map(describeRow)).toEqual([]),
      );

      const left = await erase(second, { address: second.email.toUpperCase() });
      const hasAddress = left.filter(({ text }) => text.includes(second.email));
      const isPromised = ({ table, columns }: StoredRow) =>
        table === "instance_address" || columns.subject === "";
      expect(hasAddress.filter(isPromised).map(describeRow)).toEqual([]);
    },
    300_000,
  );
}

/** What an operator leaves out: other customers' listed instances, unless their own field should have told the erasure. */
function strangersIn(
  { plan }: Erasure,
  customer: Customer,
  owners: Owners,
  rows: readonly StoredRow[],
): string[] {
  const indexed = rows.filter(({ table }) => table === "instance_field").map(placeOf);
  return (plan?.instances ?? [])
    .map(nameOf)
    .filter((name) => (owners.get(name) ?? customer) !== customer && !indexed.includes(name));
}

function placeOf({ columns }: StoredRow): string {
  return `${columns.machine_id}/${columns.subject}`;
}

function isOthers(row: StoredRow, customer: Customer, owners: Owners): boolean {
  if (row.table === "erasure" || hasMarker(row.text, customer)) return false;
  const owner = owners.get(
    row.table === "inbox" ? String(row.columns.scope).replace(/^[^/]*\//, "") : placeOf(row),
  );
  return (owner ?? customer) !== customer || CUSTOMERS.some((other) => hasMarker(row.text, other));
}

function isIdentified({ text }: StoredRow, { name, email }: Customer): boolean {
  return text.includes(name) || text.includes(email);
}

/** Whether the report's words name a row's subject, or tell how to find a message that has none. */
function isReported(
  row: StoredRow,
  report: Erasure,
  customer: Customer,
  rows: readonly StoredRow[],
): boolean {
  const { letter_id: letterId } = row.columns;
  const { subject } = (rows.find(({ columns }) => letterId && columns.id === letterId) ?? row)
    .columns;
  const { remains, next = [] } = report.words;
  // A partner's event may have its own subject, and is then found through the one that it is routed to.
  const names = [subject, /"reference":"([^"]*)"/.exec(row.text)?.[1]];
  const named: unknown[] = remains.join(" ").split(/[\s,.:]+/);
  if (subject !== "") return names.some((name) => named.includes(name));
  if (remains.some((line) => line.startsWith("Messages without a subject that mention")))
    return true;
  const isOnlyAddress =
    !row.text.includes(customer.name) && report.plan?.target.address === undefined;
  return isOnlyAddress && next.some((line) => /without a subject.*e-mail address/.test(line));
}

function describeRow(row: StoredRow): string {
  return `${row.table} ${placeOf(row)} ${row.text.slice(0, 240)}`;
}
