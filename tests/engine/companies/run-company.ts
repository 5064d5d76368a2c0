// Takes a company's orders through the engine.

import type { Cause } from "./answer.ts";
import type { Company, Order } from "./company.ts";
import { type Engine, type Message, openEngine, type Rows } from "./engine.ts";
import { createIds } from "./ids.ts";
import { createPartners, type Partners } from "./partners.ts";
import { createProviders } from "./providers.ts";
import type { Run } from "./run.ts";
import type { Variant } from "./styles.ts";
import { type Obstacle, type Truth, truthOf } from "./truth.ts";
import { writeProject } from "./write-project.ts";

/** Orders arrive in pairs, so that some overlap and some follow each other. */
const ORDERS_PER_WAVE = 2;

/** A company whose orders have gone as far as their faults allow. */
export interface RunningCompany extends Run, Omit<Engine, "settle">, Pick<Partners, "makeUp"> {
  truthOf(order: Order): Truth;
  /** The order's instances that are still active, and its open dead letters. */
  leftoversOf(order: Order): readonly string[];
  /**
   * Remove an order's fault, and repair what it has caused.
   *
   * @param offered - the repair that the diagnosis offers; without it, the dead letter is replayed or the call retried
   */
  undo(order: Order, obstacle: Obstacle, offered?: Cause["actions"][number]): Promise<void>;
  /** Let the orders go on after `undo`. */
  proceed(): Promise<Rows>;
  /**
   * Take further orders as far as their faults allow.
   *
   * @returns the events that placed them
   */
  add(orders: readonly Order[]): Promise<readonly Message[]>;
}

/** @param url - an empty, migrated database */
export async function runCompany(
  url: string,
  generated: Company,
  variant: Variant,
): Promise<RunningCompany> {
  const company = { ...generated, orders: [...generated.orders] };
  const ids = createIds(company, variant.ids);
  const providers = createProviders(company, ids);
  const run = { company, variant, ids, providers };
  const partners = createPartners(run);
  const engine = await openEngine(url, writeProject(company, variant, providers));
  let rows: Rows = { instances: [], letters: [], repeats: [] };
  const play = async (messages: readonly Message[]): Promise<void> => {
    if (messages.length > 0) await engine.send(messages);
    rows = await engine.settle();
  };
  const answerAll = async (): Promise<void> => {
    for (let due = partners.answer(rows); due.length > 0; due = partners.answer(rows))
      await play(due);
  };
  await play(partners.prologue());
  for (let at = 0; at < company.orders.length; at += ORDERS_PER_WAVE) {
    const placed = partners.place(company.orders.slice(at, at + ORDERS_PER_WAVE));
    await play([...partners.answer(rows), ...placed]);
  }
  await answerAll();
  await play(partners.repeat());
  return {
    ...run,
    ...engine,
    makeUp: partners.makeUp,
    truthOf: (order) => truthOf(run, rows, order),
    leftoversOf(order) {
      const { own, order: root } = truthOf(run, rows, order);
      const names = [root, ...own].map(({ machineId, subject }) => `${machineId}/${subject}`);
      return [...rows.instances.filter(({ isActive }) => isActive), ...rows.letters]
        .map(({ machineId, subject }) => `${machineId}/${subject}`)
        .filter((name) => names.includes(name))
        .concat(own.length === 0 ? ["the order has not started"] : []);
    },
    async undo(order, { kind, at, letterIds, isRelease }, offered) {
      const onLetters = async (action: "replay" | "resolve"): Promise<void> => {
        for (const letterId of letterIds)
          await engine.request({ kind: action, target: { letterId } });
      };
      if (isRelease) {
        if (!providers.restored.has(order.customer)) await onLetters("resolve");
        providers.restored.add(order.customer);
        return;
      }
      providers.fixed.add(order);
      if (kind === "withheld" || kind === "invalid") {
        await onLetters("resolve");
        await engine.send(partners.makeUp(order));
      } else if (offered !== undefined) await engine.request(offered.request);
      else if (kind === "retried")
        await engine.request({ kind: "instance", target: at, action: { kind: "retry" } });
      else await onLetters("replay");
    },
    async proceed() {
      await play([]);
      await answerAll();
      return rows;
    },
    async add(orders) {
      company.orders.push(...orders);
      await play(partners.prologue(orders));
      const placed = partners.place(orders).map((one) => ({ ...one, id: `open-${one.subject}` }));
      await play(placed);
      await answerAll();
      return placed;
    },
  };
}
