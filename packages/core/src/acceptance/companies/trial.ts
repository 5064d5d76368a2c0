// Runs a company in several variants, and judges every order before and after its fault is undone.

import { createTestDatabase } from "../../testing/fixtures/postgres/test-database.ts";
import { type Answer, ask } from "./answer.ts";
import type { Company, Order } from "./company.ts";
import { describeCompany, describeDiagnosis, describeOrder } from "./describe.ts";
import { ID_STYLES } from "./ids.ts";
import { type Finding, gistOf, judge, type Verdict } from "./judge.ts";
import { type RunningCompany, runCompany } from "./run-company.ts";
import { MACHINE_STYLES, type Variant } from "./styles.ts";
import type { Truth } from "./truth.ts";

const REPAIRS = ["resume", "replay", "retry"];
const NEEDS_REPAIR = ["premature", "failing", "retried", "paused-child"];

/** One judged answer. */
export interface Hearing extends Verdict {
  readonly company: Company;
  readonly variant: Variant;
  readonly order: Order;
  /** 0 with all faults in place, and one more after each round of repairs. */
  readonly round: number;
  readonly truth: Truth;
  readonly answer: Answer;
}

/** Each id style once. The machine styles rotate with the seed, so that five seeds have every pair. */
export function variantsOf(seed: number): readonly Variant[] {
  const styles = [...MACHINE_STYLES, "mixed"] as const;
  return ID_STYLES.map((ids, at) => ({
    ids,
    machines: styles[(seed + 2 * at) % styles.length] ?? "mixed",
  }));
}

export async function tryCompany(
  company: Company,
  variants: readonly Variant[] = variantsOf(company.seed),
): Promise<readonly Hearing[]> {
  const hearings: Hearing[] = [];
  for (const variant of variants) {
    const database = await createTestDatabase();
    try {
      const running = await runCompany(database.url, company, variant);
      hearings.push(...(await hearOrders(running).finally(running.close)));
    } finally {
      await database.drop();
    }
  }
  return hearings.map((one) => ({
    ...one,
    findings: [...one.findings, ...compare(one, hearings)],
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

function findRepair({ diagnosis }: Answer) {
  return diagnosis?.causes[0]?.actions.find(({ kind }) => REPAIRS.includes(kind));
}

/** Two right answers about the same obstacle must also agree with each other, whatever the ids and styles. */
function compare(hearing: Hearing, all: readonly Hearing[]): Finding[] {
  const situationOf = ({ order, truth }: Hearing): string =>
    JSON.stringify([
      order.index,
      truth.obstacles.map(({ kind, at, isAhead, isAwaited, letterIds }) => [
        kind,
        at.machineId,
        isAhead,
        isAwaited,
        letterIds.length,
      ]),
    ]);
  const gist = ({ answer }: Hearing): string =>
    gistOf(answer.diagnosis, ({ machineId }) => machineId);
  const isComparable = ({ findings, exemption }: Hearing): boolean =>
    findings.length === 0 && exemption !== "alternative" && exemption !== "unknown";
  const first = all.find((one) => isComparable(one) && situationOf(one) === situationOf(hearing));
  if (!first || !isComparable(hearing) || gist(first) === gist(hearing)) return [];
  const detail = `with ${first.variant.ids} ids and ${first.variant.machines} machines: ${gist(first)}`;
  return [{ rule: "the answer depends on the ids or the style", detail }];
}

/** A failed hearing, with all that is needed to understand it. */
export function describeHearing({
  company,
  variant,
  order,
  round,
  truth,
  answer,
  findings,
}: Hearing): string {
  const when = round === 0 ? "" : `, after ${round} round(s) of repairs`;
  return [
    `seed ${company.seed}, ${variant.ids} ids, ${variant.machines} machines${when}`,
    ...findings.map(({ rule, detail }) => `WRONG: ${rule}${detail && `: ${detail}`}`),
    ...describeOrder(order, truth),
    ...describeDiagnosis(answer.diagnosis),
    ...describeCompany(company, variant).map((line) => `| ${line}`),
  ].join("\n  ");
}
