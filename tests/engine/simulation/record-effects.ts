// A late phase of a simulation: the operator undoes by hand what failed orders have left in effect, and records that.

import { applyRules, type Case, caseOf, nameOfRow } from "./case.ts";
import { COMMAND, type Settle } from "./operator.ts";
import {
  ledgerMatchesTheBooks,
  remainingEffectsAreShown,
  statusAndResultAgree,
} from "./report-rules.ts";
import { readReports, type World } from "./world.ts";

const RULES = [
  ledgerMatchesTheBooks,
  statusAndResultAgree,
  remainingEffectsAreShown,
  recordsClearTheStatus,
];

/** The violations, and how many entries were recorded. */
export interface Records {
  readonly violations: readonly string[];
  readonly recorded: number;
}

/** Undo by hand what the diagnosis lists as remaining, and record that with the actions that it offers. */
export async function recordLeftEffects(world: World, settle: Settle): Promise<Records> {
  const { backend, providers, declarations } = world;
  const roots = world.orders.filter(({ parent }) => !parent);
  const orders = (await readReports(world, roots))
    .filter(({ state }) => state?.shownStatus === "effect_remains")
    .map(({ order }) => order);
  let recorded = 0;
  for (const { subject } of orders) {
    const effects = (await backend.diagnose(subject)).diagnosis?.inEffect ?? [];
    for (const effect of effects.filter(({ mayRemain }) => !mayRemain)) {
      const order = world.orders.find((one) => one.subject === effect.subject);
      if (order === undefined || effect.record === undefined) continue;
      const entry = providers.entries().find(({ id }) => id === effect.key);
      if (entry?.isUndone === false) providers.undoByHand(entry);
      declarations.push({ order, step: nameOfRow(effect), declared: "resolved" });
      await backend.request({ ...COMMAND, ...effect.record.request });
      recorded += 1;
    }
  }
  await settle();
  const cases = (await readReports(world, orders)).map(caseOf);
  return { violations: applyRules(RULES, cases, "after the records"), recorded };
}

function* recordsClearTheStatus({ state, status }: Case): Iterable<string> {
  if ([state?.shownStatus, status].includes("effect_remains"))
    yield "it has the status Effect remains, although every effect was recorded as undone";
}
