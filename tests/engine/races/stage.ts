// Two workers and a bank, on which many families are brought into the same trouble.

import { setImmediate } from "node:timers/promises";
import type pg from "pg";
import type { EngineStores } from "../../../packages/core/src/ports/engine-stores.ts";
import type { LedgerEntry } from "../../../packages/core/src/ports/ledger-entry.ts";
import type { InstanceRecord } from "../../../packages/core/src/ports/records.ts";
import { readLedgers } from "../../../packages/core/src/stores/postgres/instances/read-ledger.ts";
import { fromPgPool } from "../../../packages/core/src/stores/postgres/sql.ts";
import { rootOf } from "../simulation/children.ts";
import type { PostgresBackend } from "../simulation/postgres-backend.ts";
import { PROJECT } from "../simulation/project.ts";
import { createRemoteService } from "../simulation/remote-service.ts";
import { buildOrder, createDice, type Order, withDescendants } from "../simulation/scenario.ts";
import { createWorld, startWorker, type Worker } from "../simulation/worker.ts";
import { type Account, type Bank, createBank } from "./bank.ts";
import { createGate, type Gate } from "./gate.ts";
import { TIMEOUT_MS, type Trouble } from "./troubles.ts";

/** Leases never expire by themselves, because all families share the clock. */
const LEASES = { leaseMs: 86_400_000, effectLeaseMs: 86_400_000 };
const RECORDS = `
  SELECT subject, revision, status, states, ARRAY(
    SELECT json_build_object('id', id, 'reason', reason, 'resolution', resolution, 'error', errors -> -1 ->> 'name')
    FROM sagascope.dead_letter l WHERE l.subject = i.subject AND l.last_seen_at >= i.started_at
    ORDER BY resolution IS NOT NULL, work_key) AS letters
  FROM sagascope.instance i WHERE subject = ANY ($1)`;
const CLEAR =
  "DELETE FROM sagascope.timer; DELETE FROM sagascope.delivery; DELETE FROM sagascope.effect";

export interface Family {
  readonly stage: Stage;
  readonly root: Order;
  readonly account: Account;
}

export interface Member extends Pick<InstanceRecord, "revision" | "status" | "states"> {
  readonly order: Order;
  readonly ledger: readonly LedgerEntry[];
  /** The open ones come first. */
  readonly letters: readonly Readonly<
    Record<"id" | "reason" | "error", string> & { resolution: string | null }
  >[];
}

export interface Stage {
  readonly backend: PostgresBackend;
  readonly bank: Bank;
  readonly gate: Gate;
  start(count: number): Promise<readonly Family[]>;
  /** The root first. */
  ordersOf(family: Family): readonly Order[];
  read(families: readonly Family[]): Promise<readonly (readonly Member[])[]>;
  /** Wait for the store calls in flight, other than a held one. */
  idle(): Promise<void>;
  /** Run all work that is due. It may be called while an earlier call is held. */
  run(): Promise<void>;
  /** Keep back the replies that have been sent. @returns a function that delivers them */
  delayReplies(): Promise<() => Promise<void>>;
  /** Give the other worker every shard. The first one finds out only when it next runs. */
  handOver(): Promise<void>;
  /** Leave no work behind for the next stage. */
  close(): Promise<void>;
}

type Leases = Awaited<ReturnType<EngineStores["workers"]["balance"]>>;
const NO_LEASES: Leases = { shards: [], surplus: [] };
let serial = 0;

/**
 * @param session - see `asSession`
 * @param subjectAt - names the families of each start, so that several stages can use the same subjects
 */
export async function openStage(
  backend: PostgresBackend,
  session: pg.Pool,
  { saga, script }: Trouble,
  subjectAt: (at: number) => string = () => `o-${++serial}`,
): Promise<Stage> {
  const { pool } = backend;
  const plain = createWorld({ seed: 1, orders: [] }, backend);
  const { orders } = plain;
  const bank = createBank(plain.providers, script);
  const remote = createRemoteService([orders], bank);
  const gate = createGate(pool, session);

  /** Its shards change only in a hand-over, so that a round needs no heartbeat. */
  const addWorker = async () => {
    const identity = { project: PROJECT, workerId: `w-${++serial}`, ...LEASES };
    const direct = backend.storesOf(identity);
    const seat = { direct, leases: NO_LEASES, worker: undefined as unknown as Worker };
    const workers = { ...direct.workers, balance: async () => seat.leases };
    const own = { ...direct, workers };
    seat.worker = await startWorker(
      { ...plain, providers: bank, remote, backend: { ...backend, storesOf: () => own } },
      withDescendants(saga),
      { version: 0, listsPrevious: false },
      {
        intercept: (stores) => gate.wrap(stores, backend.storesOf(identity, session)),
        defaultTimeoutMs: TIMEOUT_MS,
      },
    );
    return seat;
  };
  const seats = [await addWorker()];
  const takeShards = async ([owner, other] = seats): Promise<void> => {
    await other?.direct.workers.leave();
    if (other) other.leases = NO_LEASES;
    if (owner) owner.leases = await owner.direct.workers.balance({ release: [] });
  };
  await takeShards();

  const idle = async () => {
    for (const { worker } of seats) await worker.idle();
  };
  const ordersOf = ({ root }: Family) => orders.filter((order) => rootOf(order) === root);
  let runCount = 0;
  const stage: Stage = {
    backend,
    bank,
    gate,
    idle,
    ordersOf,
    async start(count) {
      const families: Family[] = [];
      while (families.length < count) {
        const subject = subjectAt(families.length);
        const root = { ...buildOrder(createDice(), subject, saga), script: {}, isSlow: false };
        orders.push(root);
        families.push({ stage, root, account: bank.accountOf(root) });
      }
      const lines = [{ sku: "lamp", quantity: 2, cents: 4_950 }];
      await Promise.all(
        families.map(({ root: { subject } }) =>
          backend.client.start(saga.name, subject, { skips: [], subject, lines }),
        ),
      );
      return families;
    },
    async read(families) {
      const members = families.flatMap(ordersOf);
      const keys = members.map(({ saga, subject }) => ({ machineId: saga.name, subject }));
      const sagas = await readLedgers(fromPgPool(pool), keys);
      const { rows } = await pool.query(RECORDS, [members.map(({ subject }) => subject)]);
      const read = (order: Order): Member => ({
        order,
        ...rows.find(({ subject }) => subject === order.subject),
        ledger: sagas.find(({ subject }) => subject === order.subject)?.ledger ?? [],
      });
      return families.map((family) => ordersOf(family).map(read));
    },
    async run() {
      await idle();
      const overlaps = ++runCount > 1;
      let replies = remote.takeReplies();
      let writesBefore: number;
      // An overlapping earlier run can claim the due work, so an idle round does not prove that no work is left.
      do {
        writesBefore = gate.writeCount();
        if (replies.length > 0) await backend.publish(`${PROJECT}.commands`, replies);
        const [owner, other] = seats;
        // The other worker has no shards, but still commits the results of its own calls.
        await other?.worker.run();
        await owner?.worker.run();
        replies = remote.takeReplies();
      } while (replies.length > 0 || (overlaps && gate.writeCount() > writesBefore));
      runCount -= 1;
    },
    async delayReplies() {
      await setImmediate();
      const replies = remote.takeReplies();
      return async () => {
        if (replies.length > 0) await backend.publish(`${PROJECT}.commands`, replies);
      };
    },
    async handOver() {
      if (seats.length === 1) seats.push(await addWorker());
      await takeShards(seats.reverse());
    },
    async close() {
      for (const { worker } of seats)
        await worker.run({ kind: "crash", death: { atCall: 1, isCarriedOut: false } });
      for (const { direct } of seats) await direct.workers.leave();
      await pool.query(CLEAR);
    },
  };
  return stage;
}
