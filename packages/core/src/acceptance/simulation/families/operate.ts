// The operators' work once no fault or deploy is in progress. The simulation and the fault test share it.
import type { Report } from "../world.ts";
import type { Action } from "./actions.ts";
import { advisedOperator } from "./advised-operator.ts";
import { everySagaIsSettled, judge, SAFETY } from "./family-rules.ts";
import { type Desk, type Operator, playTurn } from "./operators.ts";

/** The most actions that settling a family may take. */
const SETTLING_TURNS_MAX = 30;

export interface FamilyRun {
  readonly violations: readonly string[];
  readonly taken: readonly Action[];
  readonly roots: readonly Report[];
}

/** Check the books after each of an operator's turns. Then the advice must settle every family. */
export async function operateAtRest(
  desk: Desk,
  operator: Operator,
  turns: number,
): Promise<FamilyRun> {
  const { taken } = desk;
  for (let turn = 0; turn <= turns; turn += 1) {
    const roots = await desk.rest();
    const violations = judge(SAFETY, roots, taken);
    if (violations.length > 0) return { violations, taken, roots };
    if (turn === turns || !(await playTurn(desk, operator, roots))) break;
  }
  const roots = await settle(desk, advisedOperator);
  return { violations: judge([...SAFETY, everySagaIsSettled], roots, taken), taken, roots };
}

/** Stop the providers' faults, and let the operator act until it has nothing left to do. */
export async function settle(desk: Desk, operator: Operator): Promise<readonly Report[]> {
  let roots = await desk.rest();
  desk.world.providers.recover();
  for (
    let turn = 0;
    turn < SETTLING_TURNS_MAX && (await playTurn(desk, operator, roots));
    turn += 1
  )
    roots = await desk.rest();
  return roots;
}
