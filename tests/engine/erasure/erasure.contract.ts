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
  "instance_note",
  "letter_field",
  "letter_note",
  "letter_selection",
  "operator_command",
  "replay_job",
  "saved_view",
  "scheduled_event",
];

const OPERATOR_TABLES = [
  "audit_value",
  "instance_note",
  "letter_note",
  "letter_selection",
  "operator_command",
  "replay_job",
  "saved_view",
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

      const dryRun = (target: ErasureTarget) =>
        planErasure(sql, { ...target, endRunning: true, actor: "dpo" }, TEST_SEAL_KEYS);
      const erase = async (customer: Customer, target: ErasureTarget): Promise<StoredRow[]> => {
        const report = await dryRun(target);
        reports.push([customer, report]);
        expect(report.words.next?.join(), "what was searched for").not.toMatch(
          new RegExp(CUSTOMERS.flatMap((one) => (one === customer ? [] : one.name)).join("|")),
        );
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
      const unmasked = JSON.stringify(rows.map(({ columns }) => columns.unmasked));
      expect(unmasked, "events for the company's own machines").toContain(first.email);
      const byName = { field: FIELD, value: first.name };
      const calls = openCallsIn(rows);
      expect(calls.length).toBeGreaterThan(0);
      await erase(first, byName);
      const everywhere = { ...byName, address: first.email, includeMentions: true };
      await erase(first, everywhere);
      expect(openCallsIn(rows), "open calls that nobody named").toEqual(calls);
      const include = ownAmongListed(await dryRun(everywhere), first, owners, rows);
      const kept = await erase(first, { ...everywhere, include });
      expect(
        kept
          .filter((row) => isIdentified(row, first) && !isOthers(row, first, owners))
          .map(describeRow),
      ).toEqual([]);

      const byAddress = { address: second.email.toUpperCase() };
      await erase(second, byAddress);
      const listed = ownAmongListed(await dryRun(byAddress), second, owners, rows);
      const left = await erase(second, { ...byAddress, include: listed });
      const hasAddress = left.filter(({ text }) => text.includes(second.email));
      const isPromised = ({ table, columns }: StoredRow) =>
        table === "instance_address" || columns.subject === "" || Boolean(columns.unmasked);
      expect(hasAddress.filter(isPromised).map(describeRow)).toEqual([]);
    },
    300_000,
  );
}

/** What an operator names after looking at each listed instance: those that are the customer's. */
function ownAmongListed(
  { plan }: Erasure,
  customer: Customer,
  owners: Owners,
  rows: readonly StoredRow[],
): string[] {
  return (plan?.kept ?? []).map(nameOf).filter((name) => {
    if (owners.has(name)) return owners.get(name) === customer;
    const stored = rows.filter((row) => placeOf(row) === name);
    return (
      stored.some(({ text }) => hasMarker(text, customer)) &&
      !stored.some((row) => isOthers(row, customer, owners))
    );
  });
}

/** The open dead letters of service calls and failed compensations, and the effects that remain, which may stand for money that is owed. */
function openCallsIn(rows: readonly StoredRow[]): { id: unknown; place: string }[] {
  return rows
    .filter(({ table, columns }) =>
      table === "dead_letter"
        ? columns.resolved_at === null &&
          (columns.source === "effect" || columns.reason === "dead_letter_state")
        : table === "left_effect",
    )
    .map((row) => ({ id: row.columns.id ?? row.text, place: placeOf(row) }))
    .sort((one, other) => String(one.id).localeCompare(String(other.id)));
}

function placeOf({ columns }: StoredRow): string {
  return `${columns.machine_id}/${columns.subject}`;
}

function isOthers(row: StoredRow, customer: Customer, owners: Owners): boolean {
  if (row.table === "erasure") return false;
  // A note is personal data of every customer that it mentions, even if the order belongs to another customer.
  if (row.table === "instance_note" && hasMarker(row.text, customer)) return false;
  const owner = owners.get(
    row.table === "inbox" ? String(row.columns.scope).replace(/^[^/]*\//, "") : placeOf(row),
  );
  if (owner !== undefined) return owner !== customer;
  // A row with two names belongs to the customer whose street it has.
  if (row.text.includes(customer.street)) return false;
  return CUSTOMERS.some((other) => other !== customer && hasMarker(row.text, other));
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
  const { letterId, subject: targetSubject } = targetOf(row);
  // An occurrence, a command and an audit entry belong to their target, and each of the desk's selections to its one instance.
  const isParent = ({ table, columns }: StoredRow): boolean =>
    row.table === "letter_selection"
      ? table === "letter_selection_item" && columns.selection_no === row.columns.no
      : letterId !== undefined && columns.id === letterId;
  const { subject = targetSubject } = (rows.find(isParent) ?? row).columns;
  const { remains, next = [] } = report.words;
  // Nobody has said that the name is this customer's, so operators' texts with it are only counted.
  if (OPERATOR_TABLES.includes(row.table) && report.plan?.target.value === undefined) {
    const isSearched = report.plan?.searched?.includes(customer.name) === true;
    if (isSearched && remains.some((line) => line.startsWith("Audit entries, notes"))) return true;
  }
  // A partner's event may have its own subject, and is then found through the one that it is routed to.
  const names = [subject, /"reference":"([^"]*)"/.exec(row.text)?.[1]];
  const words = remains.join(" ").split(/[,.:]?(?:\s+|$)/);
  const named: unknown[] = words.flatMap((word) => [word, word.replace(/^[^/]*\//, "")]);
  if (subject !== "") return names.some((name) => named.includes(name));
  if (remains.some((line) => line.startsWith("Messages without a subject that mention")))
    return true;
  const isOnlyAddress =
    !row.text.includes(customer.name) && report.plan?.target.address === undefined;
  return isOnlyAddress && next.some((line) => /without a subject.*e-mail address/.test(line));
}

/** The dead letter or the subject that a row is about. */
function targetOf({ table, columns }: StoredRow): { letterId?: unknown; subject?: unknown } {
  if (table === "operator_command") return columns.target as object;
  if (table !== "audit_value") return { letterId: columns.letter_id };
  const [, letterId, subject] =
    /^(?:dead letter (.*)|instance [^/]*\/(.*))$/.exec(String(columns.target)) ?? [];
  return { letterId, subject };
}

function describeRow(row: StoredRow): string {
  return `${row.table} ${placeOf(row)} ${row.text.slice(0, 240)}`;
}
