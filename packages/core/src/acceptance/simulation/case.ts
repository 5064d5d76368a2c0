import type { SagaContext } from "../../sagas/saga-types.ts";
import type { Request } from "./providers.ts";
import type { Saga, Step } from "./scenario.ts";
import type { Report } from "./world.ts";

/** The evidence about one order: what Sagascope reports, and what the providers saw. */
export interface Case extends Report {
  readonly context: SagaContext<unknown, Record<string, { readonly id: string } | undefined>>;
}

/** A rule checks one order, and yields a description of each violation. */
export type Rule<Evidence = Case> = (one: Evidence) => Iterable<string>;

/** Each returned line starts with the name of the violated rule. */
export function applyRules<Evidence extends Case>(
  rules: readonly Rule<Evidence>[],
  cases: readonly Evidence[],
  when: string,
): readonly string[] {
  return cases.flatMap((one) =>
    rules.flatMap((rule) =>
      [...rule(one)].map((what) => `${rule.name}: ${one.order.subject}, ${when}: ${what}`),
    ),
  );
}

export function caseOf(report: Report): Case {
  const context = { results: {}, ...(report.state?.context as object) } as Case["context"];
  return { ...report, context: withItemsAsSteps(report.order.saga, context) };
}

/** Whether a worker is known to have received the answer in time to record it. */
export function isReceived({ answer, caller }: Request): boolean {
  return answer !== undefined && !caller.isRemote && answer.tick !== caller.endTick;
}

export function itemsOf({ stages }: Saga): readonly Step[] {
  return stages.flatMap(({ kind, steps }) => (kind === "forEach" ? steps : []));
}

/** The saga's context, rewritten so that each `forEach` item appears as a step of its own. */
function withItemsAsSteps(saga: Saga, context: Case["context"]): Case["context"] {
  const items = itemsOf(saga);
  const results = items.flatMap(({ name, group = "" }, at) => {
    const all = context.results[group] as unknown as readonly unknown[] | undefined;
    return all === undefined ? [] : [[name, all[at]]];
  });
  const compensated = context.compensated?.flatMap((name) =>
    name === items[0]?.group ? items.map((item) => item.name).reverse() : name,
  );
  return {
    ...context,
    results: { ...context.results, ...Object.fromEntries(results) },
    compensated,
  };
}
