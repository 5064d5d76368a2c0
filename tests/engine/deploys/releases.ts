import { assign, createMachine, fromPromise } from "xstate";
import type { LogicArgs, ServiceCall } from "../../../packages/core/src/charts/logic.ts";
import { defineProject, type Project } from "../../../packages/core/src/projects/define-project.ts";
import { fromXState } from "../../../packages/core/src/projects/from-xstate.ts";
import type { MachineDefinition } from "../../../packages/core/src/projects/project.ts";
import type { RelayPublish } from "../../../packages/core/src/projects/relay-publish.ts";
import { buildMachine, PROJECT, relaysOf, type ServiceOf } from "../simulation/project.ts";
import { type Step, stepsOf, TICK_MS } from "../simulation/scenario.ts";
import { type Change, FIRST, type Source, TIMEOUT_MS } from "./changes.ts";

/** The ways to release a change, boldest first. New routes or a new relay deliver only the new version's messages. */
export const STRATEGIES = [
  "same version",
  "compatibleWith",
  "previous, with new routes",
  "previous, with a new relay",
  "previous",
] as const;
export type Strategy = (typeof STRATEGIES)[number];

/** What a release's code calls. */
export interface Outside {
  readonly serviceOf: ServiceOf;
  readonly publish: RelayPublish;
  /** Called when code gets data that its own source rules out. */
  onMisuse(what: string): void;
}

export function buildRelease(
  { before, after }: Pick<Change, "before" | "after">,
  strategy: Strategy,
  outside: Outside,
): Project {
  const current = definitionOf(after, strategy === "same version" ? "1" : "2", outside);
  const machine = {
    ...current,
    ...(strategy === "compatibleWith" && { compatibleWith: ["1"] }),
    ...(strategy.startsWith("previous") && { previous: [definitionOf(before, "1", outside)] }),
  };
  const relays = relaysOf(
    strategy === "previous, with a new relay" ? [after] : [before, after],
    outside.publish,
  );
  const sagas = new Set([before, after].flatMap(stepsOf).flatMap(({ child }) => child ?? []));
  const children = [...sagas].map((child) => definitionOf(child, "1", outside));
  const routes =
    strategy === "previous, with new routes"
      ? defineProject({ name: PROJECT, machines: [current, ...children] }).routes
      : undefined;
  return defineProject({ name: PROJECT, machines: [machine, ...children], relays, routes });
}

function definitionOf(source: Source, version: string, outside: Outside): MachineDefinition {
  if (source.xstate !== undefined) return xstateOf(source, source.xstate, version, outside);
  const serviceOf: ServiceOf = (step, isCompensation, part) => async (call) => {
    if (part !== undefined) return { found: "nothing" };
    const misuse = findMisuse(source, step, isCompensation, call);
    if (misuse !== undefined) outside.onMisuse(`${call.subject}: ${misuse}`);
    return outside.serviceOf(step, isCompensation)(call);
  };
  const { chart, logic } = buildMachine(source, undefined, serviceOf, {
    tickMs: TICK_MS,
    defaultTimeoutMs: TIMEOUT_MS,
  });
  return { chart: { ...(chart as object), version }, logic };
}

/** Read everything that the builder's types promise to a call. */
function findMisuse(
  { stages }: Source,
  step: Step | undefined,
  isCompensation: boolean,
  { context }: ServiceCall,
): string | undefined {
  if (step === undefined) return "the function of a forEach got no item";
  const results = context.results as Readonly<Record<string, unknown>>;
  if (isCompensation) {
    const isPromised = step.compensation === "afterSuccess";
    return isPromised && !results[step.name] ? `${step.name} has no result to undo` : undefined;
  }
  const lacking = stages
    .slice(
      0,
      stages.findIndex(({ steps }) => steps.includes(step)),
    )
    .flatMap(({ kind, steps }) => (kind === "sleep" ? [] : steps))
    .find((one) => !readId(one, results));
  return lacking && `${step.name} cannot read the result of ${lacking.name}`;
}

/** Read the id in a step's result, from the place that the step's options promise. */
function readId(
  { name, group, tolerate, child, continuesOnTimeout }: Step,
  results: Readonly<Record<string, unknown>>,
): unknown {
  const stored = Object(results[group ?? name]);
  if (group !== undefined) return (tolerate ? stored[0]?.result : stored[0])?.id;
  if (child !== undefined) return stored[name]?.id;
  return (continuesOnTimeout ? stored.data : stored)?.id;
}

/** The calls and waits of a source as a hand-written machine, which undoes each effect by the id in its context. */
function xstateOf(
  { name: id, stages }: Source,
  { context: style, suffix, unused }: NonNullable<Source["xstate"]>,
  version: string,
  { serviceOf }: Outside,
): MachineDefinition {
  const states: Record<string, object> = { end: { type: "final" } };
  const actors: Record<string, object> = {};
  const actions: Record<string, object> = {
    open: assign({ subject: ({ event }) => event.subject }),
  };
  const input = ({ context }: LogicArgs) => context;
  for (const [at, { kind, name, steps }] of stages.entries()) {
    for (const src of [name, `undo_${name}`]) {
      actors[src] = fromPromise(
        ({ input: context, signal }: { input: LogicArgs["context"]; signal: AbortSignal }) => {
          const { subject, [name + suffix]: effectId } = context;
          const results = { [name]: { id: effectId } };
          const call = {
            subject,
            signal,
            idempotencyKey: `${subject}/${src}`,
            context: { results },
          };
          return serviceOf(steps[0], src !== name)(call as never);
        },
      );
    }
    actions[name] = assign({
      [name + suffix]: ({ event }: LogicArgs) => (event.output ?? event).id,
    });
    const next = {
      target: stages[at + 1]?.name ?? "end",
      actions: name === FIRST ? ["open", name] : name,
    };
    const back = at === 0 ? "end" : `undo_${stages[at - 1]?.name}`;
    states[name] =
      kind === "wait"
        ? { on: { [`${name}_paid`]: next } }
        : { invoke: { src: name, input, onDone: next, onError: back } };
    states[`undo_${name}`] = { invoke: { src: `undo_${name}`, input, onDone: back } };
  }
  const fields = [
    ...unused,
    ...(style === "optional" ? [] : stages.map(({ name }) => name + suffix)),
  ];
  const initial = Object.fromEntries(fields.map((field) => [field, null]));
  const context = style === "computed" ? () => initial : initial;
  return fromXState(
    createMachine(
      { id, version, context, initial: FIRST, states } as never,
      { actors, actions } as never,
    ),
  );
}
