import { groupBy } from "@sagascope/core/internal/group-by";
import { formatCount } from "@/lib/format-number.ts";
import { paths } from "@/lib/paths.ts";
import type { AttentionItem } from "./attention-item.ts";
import type { Situation } from "./overview.ts";

type Problem = Situation["problems"][number];

/** More inputs or queues with one problem share a line, because a broker's outage breaks them all at once. */
const LINES_MAX = 3;

/** The lines for the engine's problems. */
export function problemItems({ problems, at }: Situation): AttentionItem[] {
  const alike = groupBy(problems, ({ kind, key, label, detail }) =>
    kind === "input" || kind === "late" ? `${label} ${detail}` : key,
  );
  const lines = [...alike.values()].flatMap((all) =>
    all.length > LINES_MAX ? [all] : all.map((one) => [one]),
  );
  return lines.flatMap((line) => {
    const [first] = line;
    if (first === undefined) return [];
    if (first.kind === "stalled-orders") return stallItem(first, at);
    if (first.kind === "service") return serviceItem(first, at);
    const { key, kind, label, detail, link } = first;
    const names = line.slice(0, LINES_MAX).map(({ name }) => name);
    const more = line.length > LINES_MAX ? ` and ${formatCount(line.length - LINES_MAX)} more` : "";
    const ages = line.flatMap(({ ageMs }) => ageMs ?? []);
    const orders = line.length === 1 ? ordersOf(first) : undefined;
    return {
      key,
      state: stateOf(first),
      ...(kind === "held" && { isBlocking: true }),
      what: `${label} ${names.join(", ")}${more}`.trim(),
      detail:
        kind === "uncompensated-step"
          ? `${detail}. ${first.action}`
          : [detail, line.length === 1 && !orders && particularsOf(first)]
              .filter(Boolean)
              .join(": "),
      ...(orders && { orders }),
      since: ages.length > 0 ? new Date(at.getTime() - Math.max(...ages)) : undefined,
      action:
        first.kind === "held"
          ? { label: "View cause and fix", href: paths.instance(first.name, first.held.example) }
          : { label: link.label, href: link.path },
    };
  });
}

function stallItem(problem: Extract<Problem, { kind: "stalled-orders" }>, at: Date): AttentionItem {
  const { key, label, detail, link, stall } = problem;
  return {
    key,
    state: stall.isInQueue ? "stuck" : "overdue",
    isBlocking: stall.isInQueue,
    what: label,
    detail: stall.subjects.length > 0 ? `${detail} Waiting longest` : detail,
    orders: stall.subjects.map((subject) => ({
      subject,
      href: paths.choreography({ subject }),
    })),
    since: new Date(at.getTime() - stall.ageMs),
    action: { label: link.label, href: link.path },
  };
}

function serviceItem(problem: Extract<Problem, { kind: "service" }>, at: Date): AttentionItem {
  const { key, label, name, detail, link, ageMs, error, wait, project, target } = problem;
  const until = wait.until && new Date(wait.until);
  return {
    key,
    state: wait.kind === "outage" ? "retrying" : "waiting",
    isBlocking: wait.kind === "outage",
    what: `${label} ${name}`.trim(),
    detail,
    // Hide a time in the past: the probe is then in flight, or no call is ready to be the probe.
    next:
      until && until > at
        ? { label: wait.kind === "pause" ? "ends" : "next attempt", at: until }
        : undefined,
    error,
    service: { project, target },
    since: ageMs === undefined ? undefined : new Date(at.getTime() - ageMs),
    // An alert's link may lead to this page itself.
    action: link.path === "/" ? undefined : { label: link.label, href: link.path },
  };
}

function ordersOf(problem: Problem): AttentionItem["orders"] {
  if (problem.kind !== "overdue-state" || problem.count > problem.subjects.length) return undefined;
  return problem.subjects.map((subject) => ({
    subject,
    href: paths.instance(problem.name, subject),
  }));
}

function particularsOf(problem: Problem): string | undefined {
  if (problem.kind !== "overdue-state") return problem.error;
  const more = problem.count - problem.subjects.length;
  return problem.subjects.join(", ") + (more > 0 ? ` and ${formatCount(more)} more` : "");
}

function stateOf(problem: Problem): AttentionItem["state"] {
  if (problem.kind === "input") return problem.isUnread ? "failed" : "stuck";
  if (problem.kind === "refused-step")
    return problem.harm === "failing-step" ? "stuck" : "retrying";
  if (["held", "stuck", "uncompensated-step"].includes(problem.kind)) return "stuck";
  return ["late", "overdue", "overdue-state"].includes(problem.kind) ? "overdue" : "failed";
}
