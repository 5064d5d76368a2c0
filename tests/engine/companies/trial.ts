// Runs a company in several variants, and judges every order before and after its fault is undone.

import { createTestDatabase } from "../../../packages/core/src/testing/fixtures/postgres/test-database.ts";
import { type Answer, ask, type Cause } from "./answer.ts";
import type { Company, Order } from "./company.ts";
import { compareVariants } from "./compare-variants.ts";
import { playEndings } from "./endings.ts";
import type { Hearing } from "./hearing.ts";
import { judge } from "./judge.ts";
import { judgeEnding } from "./judge-ending.ts";
import { type RunningCompany, runCompany } from "./run-company.ts";
import { type Variant, variantsOf } from "./styles.ts";

const REPAIRS = ["resume", "replay", "retry"];
const NEEDS_REPAIR = ["early", "premature", "failing", "retried", "paused-child"];

export async function tryCompany(
  company: Company,
  variants: readonly Variant[] = variantsOf(company.seed),
): Promise<readonly Hearing[]> {
  const hearings: Hearing[] = [];
  for (const variant of variants) {
    const database = await createTestDatabase();
    try {
      const running = await runCompany(database.url, company, variant);
      try {
        hearings.push(...(await hearOrders(running)), ...(await hearEndings(running)));
      } finally {
        await running.close();
      }
    } finally {
      await database.drop();
    }
  }
  return hearings.map((one) => ({
    ...one,
    findings: [...one.findings, ...compareVariants(one, hearings)],
  }));
}

/** Undoing a fault in a shared instance lets the orders behind it reach their own, so this takes several rounds. */
async function hearOrders(running: RunningCompany): Promise<Hearing[]> {
  const hearings: Hearing[] = [];
  let open = running.company.orders;
  for (let round = 0; open.length > 0; round += 1) {
    const heard: Hearing[] = [];
    for (const order of open) heard.push(await hear(running, order, round));
    hearings.push(...heard);
    let hasUndone = false;
    for (const hearing of heard) {
      const own = hearing.truth.obstacles.find(
        ({ isAhead, isUnreached }) => !isAhead && !isUnreached,
      );
      if (own === undefined) continue;
      await running.undo(
        hearing.order,
        own,
        own === hearing.named ? findRepair(hearing.answer) : undefined,
      );
      hasUndone = true;
    }
    open = heard.filter(({ truth }) => truth.obstacles.length > 0).map(({ order }) => order);
    if (!hasUndone) break;
    await running.proceed();
  }
  if (open.length === 0) return hearings;
  const stuck = { rule: "undoing the fault does not finish the order", detail: "" };
  return hearings.map((one) =>
    open.includes(one.order) ? { ...one, findings: [...one.findings, stuck] } : one,
  );
}

async function hear(running: RunningCompany, order: Order, round: number): Promise<Hearing> {
  const { company, variant, sql } = running;
  const truth = running.truthOf(order);
  const first = variant.ids === "serial" ? "both" : "bare";
  const answer = await ask(sql, truth.order, round === 0 ? first : "machine");
  const verdict = judge(truth, answer);
  const findings = [...verdict.findings];
  const { named } = verdict;
  if (named && !named.isUnreached && NEEDS_REPAIR.includes(named.kind) && !findRepair(answer))
    findings.push({ rule: "no repair is offered", detail: "" });
  const leftovers = truth.obstacles.length === 0 ? running.leftoversOf(order) : [];
  if (leftovers.length > 0)
    findings.push({
      rule: "the order has no fault, but has not finished",
      detail: leftovers.join(", "),
    });
  return { ...verdict, findings, company, variant, order, round, truth, answer };
}

async function hearEndings(running: RunningCompany): Promise<Hearing[]> {
  const { company, variant, sql } = running;
  const hearings: Hearing[] = [];
  for (const ending of await playEndings(running)) {
    const { order, place } = ending;
    const answer = await ask(sql, place, "machine");
    const [truth, findings] = [running.truthOf(order), judgeEnding(ending, answer)];
    hearings.push({ findings, company, variant, order, round: 0, truth, answer, ending });
  }
  return hearings;
}

function findRepair({ diagnosis }: Answer): Cause["actions"][number] | undefined {
  return (diagnosis?.causesWithoutLateEvents ?? diagnosis?.causes)?.[0]?.actions.find(({ kind }) =>
    REPAIRS.includes(kind),
  );
}
