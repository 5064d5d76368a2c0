// The text of a failure.

import type { Cause, Diagnosis } from "./answer.ts";
import { type Company, type Machine, nameOf, type Order, type Step } from "./company.ts";
import type { Hearing } from "./hearing.ts";
import { styleOf, type Variant } from "./styles.ts";
import type { Obstacle, Truth } from "./truth.ts";
import { findCancellation, startEvent } from "./wiring.ts";

const flagged = (flags: Readonly<Record<string, unknown>>): string[] =>
  Object.keys(flags).filter((name) => flags[name]);

/** A failed hearing, with all that is needed to understand it. */
export function describeHearing({
  company,
  variant,
  order,
  round,
  truth,
  answer,
  findings,
  ending,
}: Hearing): string {
  const when = round === 0 ? "" : `, after ${round} round(s) of repairs`;
  return [
    `seed ${company.seed}, ${variant.ids} ids, ${variant.machines} machines${when}`,
    ...findings.map(({ rule, detail }) => `WRONG: ${rule}${detail && `: ${detail}`}`),
    ...(ending
      ? [`${nameOf(ending.place)} has ended: ${ending.kind}`]
      : describeOrder(order, truth)),
    ...describeDiagnosis(answer.diagnosis),
    ...describeCompany(company, variant).map((line) => `| ${line}`),
  ].join("\n  ");
}

export function describeCompany(company: Company, variant: Variant): string[] {
  const describeMachine = (machine: Machine): string => {
    const traits = flagged({
      [machine.isKeyed ? "own subject" : "starter's subject"]: true,
      defers: machine.defers,
      cancellable: findCancellation(company, machine),
      loops: machine.loops,
      holds: machine.releases,
      "can end": machine.canEnd,
      "opened outside": machine.isOpenedOutside,
    });
    const kind = [machine.role, styleOf(company, variant, machine), ...traits].join(", ");
    const start = machine.role === "child" ? "" : ` on ${startEvent(company, machine)}`;
    return `${machine.id} (${kind})${start}: ${machine.steps.map(describeStep).join(", ")}`;
  };
  return company.machines.map(describeMachine);
}

function describeStep(step: Step): string {
  if (step.kind === "call") return step.name;
  const traits = flagged({
    [step.kind === "outside" ? step.partner : step.machineId]: true,
    keyFrom: step.kind === "outside" && step.isKeyed,
    deadline: step.kind !== "child" && step.hasDeadline,
  });
  return `${step.name}[${traits.join(" ")}]`;
}

export function describeOrder({ fault }: Order, { order, obstacles }: Truth): string[] {
  const planted = fault ? `${fault.kind} at ${fault.machineId}.${fault.step}` : "nothing";
  return [
    `${nameOf(order)}, planted: ${planted}`,
    `truth: ${obstacles.map(describeObstacle).join("; ") || "finished"}`,
  ];
}

function describeObstacle({ kind, above, at, step, isAhead }: Obstacle): string {
  const chain = [...above, at].map(nameOf).join(" > ");
  return `${isAhead ? "behind another order's call, " : ""}${kind} at ${chain}, step ${step}`;
}

function describeDiagnosis(diagnosis: Diagnosis | undefined): string[] {
  if (diagnosis === undefined) return ["said: nothing"];
  return [
    `lead: ${diagnosis.lead}`,
    `said: ${diagnosis.status}: ${diagnosis.summary}`,
    ...[...diagnosis.causes, ...(diagnosis.causesWithoutLateEvents ?? [])].map(describeCause),
  ];
}

function describeCause({ status, links, at, problem, actions }: Cause): string {
  const chain = [...links.map((link) => link.at), at].map(nameOf).join(" > ");
  const event = problem.kind === "awaits-event" ? ` ${problem.event} (${problem.producer})` : "";
  const offers = actions.map(({ kind }) => kind).join(", ") || "nothing";
  return `cause: ${status}, ${chain}: ${problem.kind}${event}; offers ${offers}`;
}
