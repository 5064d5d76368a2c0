// What a family has come to, without the ids that differ from one family to the next.
import type { LedgerEntry } from "../../../packages/core/src/ports/ledger-entry.ts";
import { nameOfRow } from "../simulation/case.ts";
import { rootOf } from "../simulation/children.ts";
import type { Entry } from "../simulation/providers.ts";
import type { Family, Member } from "./stage.ts";

const REPORTS = `
  SELECT coalesce(parameters ->> 'jobId', id) AS id, status FROM sagascope.operator_command
  WHERE coalesce(parameters ->> 'jobId', id) = ANY ($1)`;

/** One line for each report of a command, saga, ledger entry, open dead letter and entry in the bank's books. */
export type Outcome = readonly string[];

/** @param plays - for each family, what its two moves returned when they started */
export async function readOutcomes(
  plays: readonly { readonly family: Family; readonly ids: readonly unknown[] }[],
): Promise<readonly Outcome[]> {
  const stage = plays[0]?.family.stage;
  if (stage === undefined) return [];
  const { rows } = await stage.backend.pool.query(REPORTS, [plays.flatMap(({ ids }) => ids)]);
  const statuses = new Map(rows.map(({ id, status }) => [id, status]));
  const books = stage.bank.entries();
  const members = await stage.read(plays.map(({ family }) => family));
  return plays.map(({ family, ids }, index) => [
    // A job issues no command for an item that it finds settled already.
    ...ids.flatMap((id, at) => (id ? `move ${at + 1}: ${statuses.get(id) ?? "refused"}` : [])),
    ...describeFamily(
      members[index] ?? [],
      books.filter(({ order }) => rootOf(order) === family.root),
    ),
  ]);
}

function describeFamily(members: readonly Member[], books: readonly Entry[]): Outcome {
  const labels = new Map<string | undefined, string>();
  const open = members.flatMap(({ letters }) => letters).filter(({ resolution }) => !resolution);
  const lines = members.flatMap(({ status, states, ledger, letters }, at) => {
    const rows = ledger.map((row, index) => {
      const earlier = ledger.slice(0, index).filter((one) => nameOfRow(one) === nameOfRow(row));
      const label = `saga ${at + 1} ${nameOfRow(row)} key ${earlier.length + 1}`;
      labels.set(row.key, label);
      const isOpen = open.some(({ id }) => id === row.deadLetterId);
      return `ledger: ${label}: ${describeRow(row)}${isOpen ? ", open dead letter" : ""}`;
    });
    return [
      `saga ${at + 1}: ${status} in ${states}`,
      ...rows,
      ...letters
        .filter((letter) => open.includes(letter))
        .map(({ reason, error }) => `dead letter: saga ${at + 1}: ${reason}, ${error}`),
    ];
  });
  const entries = books.map(
    ({ id, step, undoneBy }) =>
      `books: ${labels.get(id) ?? `${step.name}, in no ledger`}: undone ${undoneBy.length} times`,
  );
  return [...lines, ...entries].sort();
}

function describeRow(row: LedgerEntry): string {
  const { state, declared, answer, hasSucceeded, isPending, isSuperseded, source } = row;
  const facts = { declared, answer, hasSucceeded, isPending, isSuperseded, source };
  const errors = { error: row.error?.name, compensationError: row.compensation?.error?.name };
  return `${state} ${JSON.stringify({ ...facts, ...errors })}`;
}
