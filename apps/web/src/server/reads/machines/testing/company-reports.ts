// The reports of generated companies, compared with a count that follows from each company's steps, faults and endings.
import { fromPgPool } from "@sagascope/core/postgres";
import { expect, it, onTestFinished } from "vitest";
import { planErasure } from "../../../../../../../packages/core/src/stores/postgres/erasure/plan-erasure.ts";
import { runErasure } from "../../../../../../../packages/core/src/stores/postgres/erasure/run-erasure.ts";
import { indexLeftEffects } from "../../../../../../../packages/core/src/stores/postgres/left-effects/index-left-effects.ts";
import { purgeBefore } from "../../../../../../../packages/core/src/stores/postgres/retention/purge.ts";
import { groupFailures } from "../../../../../../../packages/core/src/stores/postgres/saga-failures/group-failures.ts";
import {
  findAwaitingStep,
  getMachine,
  isSamePlace,
  ORDER,
  type Order,
} from "../../../../../../../tests/engine/companies/company.ts";
import {
  type EndingTruth,
  playEndings,
} from "../../../../../../../tests/engine/companies/endings.ts";
import type { Rows } from "../../../../../../../tests/engine/companies/engine.ts";
import { generateCompany } from "../../../../../../../tests/engine/companies/generate.ts";
import { isAtStep } from "../../../../../../../tests/engine/companies/partners.ts";
import {
  type RunningCompany,
  runCompany,
} from "../../../../../../../tests/engine/companies/run-company.ts";
import { styleOf, type Variant } from "../../../../../../../tests/engine/companies/styles.ts";
import { ACCEPT, hasAcceptStep } from "../../../../../../../tests/engine/companies/write-saga.ts";
import { openTestDatabase } from "../../../testing/open-test-database.ts";
import { expectReport, type Known, tallyAll } from "./expect-report.ts";

/** The faults whose dead letter blocks the instance. */
const BLOCKING = ["failing", "paused-child", "invalid", "premature", "early"];

function knownOf(
  running: RunningCompany,
  rows: Rows,
  order: Order,
  ending: EndingTruth | undefined,
): Known | undefined {
  const { company, variant, ids } = running;
  const machine = getMachine(company, ORDER);
  const place = ids.placeOf(machine, order);
  const row = rows.instances.find((one) => isSamePlace(one, place));
  if (row === undefined) return undefined;
  const { subject } = place;
  const isSaga = styleOf(company, variant, machine) === "saga";
  const steps = [...(isSaga && hasAcceptStep(company, machine) ? [ACCEPT] : []), ...machine.steps];
  const upTo = (name: string | undefined): string[] =>
    steps.slice(0, steps.findIndex((step) => step.name === name) + 1).map((step) => step.name);
  const reachedUpTo = (name: string | undefined): string[] =>
    isSaga ? upTo(name) : ["new", ...upTo(name), ...row.states];
  if (row.states.includes("completed"))
    return { subject, outcome: "completed", reached: reachedUpTo(steps.at(-1)?.name) };
  if (row.isActive) {
    const at = steps.find(({ name }) => isAtStep(rows, place, name))?.name;
    const isBlocked = running
      .truthOf(order)
      .obstacles.some(
        (one) =>
          BLOCKING.includes(one.kind) &&
          !one.isUnreached &&
          isSamePlace(one.kind === "paused-child" ? (one.above.at(-1) ?? one.at) : one.at, place),
      );
    const reached = reachedUpTo(at);
    return isBlocked
      ? { subject, outcome: "needs_person", reached, stoppedAt: at }
      : { subject, outcome: "in_progress", reached };
  }
  const faulty = getMachine(company, order.fault?.machineId ?? ORDER);
  const stoppedAt =
    faulty === machine ? order.fault?.step : findAwaitingStep(company, faulty)?.name;
  // No call of an order has a compensation, so each that has succeeded remains in effect.
  const hasEffect = machine.steps.some(
    ({ kind, name }) => kind === "call" && name !== stoppedAt && upTo(stoppedAt).includes(name),
  );
  const undone = isSaga && ending?.kind === "withdrawn" ? "cancelled" : "refused";
  const outcome = isSaga && (hasEffect || ending?.payment) ? "needs_person" : undone;
  return { subject, outcome, stoppedAt, reached: reachedUpTo(stoppedAt) };
}

const MOVE_TO_LAST_WEEK = `
  UPDATE sagascope.instance SET started_at = started_at - interval '8 days'
  WHERE machine_id = '${ORDER}' AND subject = ANY ($1) AND status <> 'active' RETURNING subject`;

export function companyReports(runs: readonly (Variant & { readonly seed: number })[]): void {
  it.each(runs)(
    "the report on company $seed with $machines machines equals an independent count",
    async ({ seed, ...variant }) => {
      const database = await openTestDatabase();
      const sql = fromPgPool(database.pool);
      const running = await runCompany(database.url, generateCompany(seed), variant);
      onTestFinished(() => running.close().then(database.drop));
      const endings = await playEndings(running);
      let lastWeek: readonly string[] = [];
      const listKnown = (rows: Rows): Known[] =>
        running.company.orders
          .flatMap(
            (order) =>
              knownOf(
                running,
                rows,
                order,
                endings.find((one) => one.order === order),
              ) ?? [],
          )
          .map((one) => ({ ...one, isPrevious: lastWeek.includes(one.subject) }));
      /** Checks the report before and after the workers' maintenance has caught up with a change. */
      const check = async (isThorough = false) => {
        const known = listKnown(await running.proceed());
        await expectReport(database, ORDER, known, false);
        await tallyAll(database);
        await expectReport(database, ORDER, known, false);
        while ((await groupFailures(sql)) || (await indexLeftEffects(sql)));
        await tallyAll(database);
        return { known, report: await expectReport(database, ORDER, known, isThorough) };
      };

      const subjects = (await check()).known
        .filter((_, at) => at % 3 === 0)
        .map(({ subject }) => subject);
      lastWeek = (await database.pool.query(MOVE_TO_LAST_WEEK, [subjects])).rows.map(
        ({ subject }) => subject,
      );
      await check(true);

      for (const order of running.company.orders.filter(
        (one) => !endings.some((ending) => ending.order === one),
      )) {
        const obstacle = running
          .truthOf(order)
          .obstacles.find((one) => !one.isAhead && !one.isUnreached);
        if (obstacle) await running.undo(order, obstacle);
      }
      for (const { place, kind } of endings.filter(({ isSaga }) => isSaga))
        if (kind === "abandoned")
          await running.request({ kind: "instance", target: place, action: { kind: "restart" } });
      const { known: all } = await check();

      const target = {
        subjects: [endings[0]?.place.subject ?? ""],
        endRunning: true,
        actor: "dpo",
      };
      await runErasure(sql, {
        ...(await planErasure(sql, target)),
        actor: "dpo",
        reason: "a request",
      });
      await check();

      await purgeBefore(sql, { instances: new Date() });
      const { known: left, report } = await check(true);
      expect(left.length).toBeLessThan(all.length);
      expect(report.deleted.current + report.deleted.previous).toBe(all.length - left.length);
    },
    120_000,
  );
}
