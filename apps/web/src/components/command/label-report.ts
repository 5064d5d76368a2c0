import { type Labels, refusalCondition } from "@sagascope/core/internal/sagas";
import { itemSuffix } from "@/lib/event-words.ts";
import type { Report } from "./report-format.ts";

/** The most calls of a report whose items are named one by one. */
const ITEMS_MAX = 5;

/** A copy of a report for display, in which a saga's generated names are replaced by the names of its steps. */
export function labelReport(report: Report, labels: Labels): Report {
  const states = <At extends { readonly states: readonly string[] }>(at: At): At => ({
    ...at,
    states: [...new Set(at.states.map(labels.state))],
  });
  const call = <Call extends { readonly src: string }>(one: Call): Call => ({
    ...one,
    src: labels.call(one.src),
  });
  const timer = <Timer extends { readonly label: string }>(one: Timer): Timer => ({
    ...one,
    label: labels.event(one.label),
  });
  const work = (open: Report["ended"]): Report["ended"] =>
    open && { calls: open.calls.map(call), timers: open.timers.map(timer) };
  const transitions = (all: Report["transitions"]): Report["transitions"] =>
    // All actions of a saga are generated.
    all.map((one) => ({
      ...one,
      event: labels.event(one.event),
      // `describeCondition` words the guard of a refusal itself.
      guard: refusalCondition(one.guard) ? one.guard : one.guard && labels.guard(one.guard),
      actions: [],
    }));
  return {
    ...report,
    before: report.before && states(report.before),
    after: report.after && states(report.after),
    transitions: transitions(report.transitions),
    effects: report.effects
      .map(call)
      .map((one) =>
        report.effects.length > ITEMS_MAX ? one : { ...one, src: one.src + itemSuffix(one.ref) },
      ),
    timers: report.timers.map(timer),
    ended: work(report.ended),
    kept: work(report.kept),
    branches: report.branches.map((branch) => ({
      ...states(branch),
      transitions: transitions(branch.transitions),
      effects: branch.effects.map(call),
    })),
    contextChanges: report.contextChanges.filter(({ path }) => !labels.isGeneratedField(path)),
  };
}
