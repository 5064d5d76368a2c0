// Two installations on PostgreSQL that run the authors' orders against one bank, on a simulated clock.

import { defineProject, type MachineDefinition, SagascopeError } from "sagascope";
import { createIdMinter } from "../../../packages/core/src/kernel/ids.ts";
import { silentLogger } from "../../../packages/core/src/kernel/logger.ts";
import {
  generateSealKey,
  parseSealKeys,
} from "../../../packages/core/src/kernel/seal/seal-key-ring.ts";
import { createOnceRunner } from "../../../packages/core/src/runtime/single-runs/run-once.ts";
import { purge } from "../../../packages/core/src/stores/postgres/retention/purge.ts";
import { fromPgPool } from "../../../packages/core/src/stores/postgres/sql.ts";
import { freePort } from "../../../packages/core/src/testing/fixtures/network/free-port.ts";
import { simulatedClock } from "../../../packages/core/src/testing/kit/simulated-clock.ts";
import { openPostgresBackend, type PostgresBackend } from "../simulation/postgres-backend.ts";
import { type Author, writeOrder } from "./authors.ts";
import { type Bank, openBank } from "./bank.ts";
import { violationOf } from "./judge.ts";
import type { Purchase } from "./purchases.ts";

export const DAY_MS = 86_400_000;
const PROJECT = "shop";
const LEASE_MS = 365 * DAY_MS;

type Installation = Awaited<ReturnType<typeof openInstallation>>;
export type Company = Awaited<ReturnType<typeof openCompany>>;

async function openInstallation(backend: PostgresBackend, bank: Bank, authors: readonly Author[]) {
  const clock = simulatedClock(backend.clock);
  const requests: Promise<unknown>[] = [];
  const surroundings = {
    bankUrl: bank.url,
    pool: backend.openPool(2),
    closedPort: await freePort(),
    sleep: clock.sleep,
    track<Result>(request: Promise<Result>): Promise<Result> {
      requests.push(request);
      return request;
    },
  };
  const refusals = new Map<Author, string>();
  const machines = authors.flatMap((author): MachineDefinition[] => {
    try {
      return [writeOrder(author, surroundings)];
    } catch (error) {
      if (!(error instanceof SagascopeError)) throw error;
      refusals.set(author, error.message);
      return [];
    }
  });
  const project = defineProject({ name: PROJECT, machines });
  const charts = await backend.register(project);
  const stores = backend.storesOf({
    project: PROJECT,
    workerId: "worker",
    leaseMs: LEASE_MS,
    effectLeaseMs: LEASE_MS,
  });
  await stores.workers.register({ host: "test", pid: 0, version: "0", machines: [] });
  const runner = createOnceRunner({
    ...{ project, charts, stores, clock, timers: clock, sleepers: clock },
    keys: parseSealKeys(`k1:${generateSealKey()}`),
    logger: silentLogger,
    newId: createIdMinter({ clock }),
    concurrency: 1_000,
  });
  return {
    ...backend,
    refusals,
    async run(): Promise<void> {
      do await runner.runUntilQuiet();
      while ((await Promise.allSettled(requests.splice(0))).length > 0);
    },
  };
}

export async function openCompany(authors: readonly Author[], keepsKeysMs: number) {
  const first = await openPostgresBackend();
  const backends = [first, await openPostgresBackend()];
  const troubled = new Map<string, Purchase>();
  const bank = await openBank({
    now: first.clock.now,
    keepsKeysMs,
    modeOf: ({ purchase, operation }) => troubled.get(purchase)?.trouble[operation] ?? "works",
  });
  const installations: Installation[] = [];
  for (const backend of backends)
    installations.push(await openInstallation(backend, bank, authors));
  const homeOf = ({ installation }: Purchase) => installations[installation] as Installation;
  const stateOf = (one: Purchase) => homeOf(one).client.get(one.author.id, one.subject);
  const refusedStarts = new Set<Purchase>();

  return {
    /** The authors whose definitions were refused, with the reasons. */
    refusals: (installations[0] as Installation).refusals,
    async start(purchase: Purchase): Promise<void> {
      const { id, author, subject } = purchase;
      troubled.set(id, purchase);
      await homeOf(purchase)
        .client.start(author.id, subject, { purchase: id })
        .catch((error: unknown) => {
          if (!(error instanceof SagascopeError)) throw error;
          refusedStarts.add(purchase);
        });
    },
    async cancel(purchase: Purchase): Promise<void> {
      const { client } = homeOf(purchase);
      const { author, subject } = purchase;
      if ((await stateOf(purchase))?.status !== "active") return;
      if (author.form === "XState") await client.send(author.id, subject, { type: "CANCEL" });
      else await client.cancel(author.id, subject, { waitMs: 0 });
    },
    /** End the bank's outages. Its declines stay. */
    repairBank(): void {
      for (const [id, purchase] of troubled) {
        const declines = Object.entries(purchase.trouble).filter(([, mode]) => mode === "declines");
        troubled.set(id, { ...purchase, trouble: Object.fromEntries(declines) });
      }
    },
    /** Resume and replay whatever has a dead letter, without asking the bank, as far as Sagascope allows that. */
    async pressEveryButton(): Promise<void> {
      const by = { project: PROJECT, actor: "operator", reason: "the bank is back", dryRun: false };
      for (const { openLetters, request } of installations)
        for (const { id, consumer, subject } of await openLetters()) {
          const target = { machineId: String(consumer), subject: String(subject) };
          await request({ ...by, kind: "instance", target, action: { kind: "resume" } });
          await request({ ...by, kind: "replay", target: { letterId: id } });
        }
    },
    /** Advance the clock by each of these intervals, and run what is then due. */
    async pass(...intervalsMs: readonly number[]): Promise<void> {
      for (const ms of intervalsMs) {
        await Promise.all(installations.map(({ advance }) => advance(ms)));
        await Promise.all(installations.map(({ run }) => run()));
      }
    },
    async deleteFinishedOrders(): Promise<void> {
      for (const { pool } of installations) await purge(fromPgPool(pool), { instances: DAY_MS });
    },
    openLetters: async () =>
      (await Promise.all(installations.map(({ openLetters }) => openLetters()))).flat(),
    async violationsOf(purchases: readonly Purchase[]): Promise<readonly string[]> {
      const letters = await Promise.all(installations.map(({ openLetters }) => openLetters()));
      const violations = purchases.map(async (purchase) => {
        const { id, author, subject, trouble, installation } = purchase;
        const state = await stateOf(purchase);
        const { purchase: owner = Object(state?.context).input?.purchase } = Object(state?.context);
        const violation = violationOf({
          ...bank.booksOf(id),
          mayBeUnshipped: Object.values(trouble).includes("declines") || trouble.cancels === true,
          shownStatus: owner === id ? state?.shownStatus : undefined,
          isReported:
            refusedStarts.has(purchase) ||
            Boolean(letters[installation]?.some((letter) => letter.subject === subject)),
        });
        const { form, habit, client } = author;
        return (
          violation && `${form} with ${client}, ${habit}; ${purchase.troubleName}: ${violation}`
        );
      });
      return (await Promise.all(violations)).filter((one) => one !== undefined);
    },
    close: () => Promise.all([bank.close(), ...backends.map(({ close }) => close())]),
  };
}
