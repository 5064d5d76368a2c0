// The orders of the rolling upgrade, the operators who repair them, and the rules by which they are judged.
import { isDeepStrictEqual } from "node:util";
import type pg from "pg";
import type { Operator } from "../../apps/worker/src/services/operator/operator.ts";
import type { Client } from "../../packages/core/src/client/client.ts";
import { sized } from "../../packages/core/src/testing/fixtures/soak.ts";
import type { Bank, Fault } from "./bank.ts";
import { SERVICES } from "./shop-project.ts";

const IN_FLIGHT_MAX = sized(6, 48);
/** Long enough for a command to outlast the crash of its worker. */
const REPAIR_WAIT_MS = 240_000;

interface Kind {
  readonly name: string;
  /** They last until an operator looks at the order. */
  readonly faults: Readonly<Record<string, Fault>>;
  readonly ending: "completed" | "failed";
}

export const KINDS: readonly Kind[] = [
  { name: "plain", faults: {}, ending: "completed" },
  { name: "retried", faults: { tax: "lose one response" }, ending: "completed" },
  { name: "found", faults: { charge: "lose one response" }, ending: "completed" },
  { name: "paused", faults: { label: "throttle" }, ending: "completed" },
  { name: "declined", faults: { charge: "decline" }, ending: "failed" },
  {
    name: "refunded",
    faults: { ship: "decline", "undo charge": "lose one response" },
    ending: "failed",
  },
  { name: "stuck", faults: { ship: "decline", "undo charge": "decline" }, ending: "failed" },
  { name: "unknown", faults: { charge: "lose response", lookup: "throttle" }, ending: "failed" },
];

export interface Orders {
  /** The orders that have ended, and need no operator. */
  readonly settled: ReadonlySet<string>;
  /** The kinds of action that the operators have applied. */
  readonly repairs: ReadonlySet<string>;
  /** The names of the orders that start next. */
  next(count: number): string[];
  /** Repair what is blocked, and replace the orders that have settled. */
  advance(): Promise<void>;
  /** Repair what is blocked. @returns the orders that have not settled */
  finish(): Promise<string[]>;
  findViolations(): Promise<string[]>;
}

/** @param shop.operators - they take turns, and take the first advice that needs no answer. They ask the provider
 *   once per order, and only one works on an order at a time. */
export function createOrders(shop: {
  readonly bank: Bank;
  readonly client: () => Client;
  readonly operators: readonly Operator[];
  readonly pool: pg.Pool;
}): Orders {
  const { bank, client, operators, pool } = shop;
  const kindAt = (at: number) => KINDS[at % KINDS.length] as Kind;
  const nameAt = (at: number) => `${kindAt(at).name}-${at}`;
  const started: string[] = [];
  const settled = new Set<string>();
  const repairs = new Set<string>();
  const listOpen = () => started.filter((name) => !settled.has(name));
  const asked = new Set<string>();
  const attended = new Set<string>();
  const errors: unknown[] = [];
  let turn = 0;

  async function attend(order: string): Promise<void> {
    const operator = operators[turn++ % operators.length] as Operator;
    const diagnosis = await operator.diagnose(order);
    if (diagnosis?.status === "finished") settled.add(order);
    if (diagnosis?.status !== "blocked") return;
    const action = diagnosis.causes[0]?.actions.find(
      ({ kind, answers, needsResult }) =>
        !answers && !needsResult && !(kind === "lookup" && asked.has(order)),
    );
    if (action === undefined)
      throw new Error(`no advice for ${order}: ${JSON.stringify(diagnosis)}`);
    if (action.kind === "lookup") asked.add(order);
    bank.faults.delete(order);
    const consent = { actor: "on call", reason: "the bank is back", timeoutMs: REPAIR_WAIT_MS };
    const { status } = await operator.apply(action, consent);
    if (status === "succeeded") repairs.add(action.kind);
  }

  async function finish(): Promise<string[]> {
    const { rows } = await pool.query<{ subject: string }>(
      `SELECT subject FROM sagascope.instance i
       WHERE machine_id = 'order' AND subject = ANY ($1) AND (status <> 'active' OR EXISTS (
         SELECT FROM sagascope.dead_letter WHERE resolved_at IS NULL AND subject = i.subject))`,
      [listOpen()],
    );
    if (errors.length > 0) throw errors[0];
    for (const { subject } of rows.filter((row) => !attended.has(row.subject))) {
      attended.add(subject);
      void attend(subject)
        .catch((error) => errors.push(error))
        .finally(() => attended.delete(subject));
    }
    return listOpen();
  }

  return {
    settled,
    repairs,
    next: (count) => Array.from({ length: count }, (_, at) => nameAt(started.length + at)),
    finish,
    async advance() {
      for (let open = (await finish()).length; open < IN_FLIGHT_MAX; open += 1) {
        const order = nameAt(started.length);
        bank.faults.set(order, kindAt(started.length).faults);
        started.push(order);
        await client().start("order", order, { order });
      }
    },
    async findViolations() {
      const violations: string[] = [];
      for (const [at, order] of started.entries()) {
        const { ending } = kindAt(at);
        const expected = { ending, effects: ending === "completed" ? SERVICES.toSorted() : [] };
        const instance = await client().get("order", order);
        const found = { ending: instance?.value, effects: bank.effectsOf(order) };
        if (!isDeepStrictEqual(found, expected))
          violations.push(`${order}: ${JSON.stringify(found)}`);
      }
      return violations;
    },
  };
}
