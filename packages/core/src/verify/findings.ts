import { INLINE } from "../charts/xstate/loaded-machine.ts";
import { UNDO_EVENT } from "../envelope/event-names.ts";
import { callLabel } from "./declarations.ts";
import type { Model } from "./model.ts";
import {
  type Finding,
  type FindingKind,
  type PathStep,
  SEVERITIES,
  type Severity,
} from "./report.ts";
import { type Edge, type Node, statesOf } from "./search.ts";
import type { OpenCall } from "./world.ts";

/** A finding whose path has not been computed and formatted yet. */
export interface Defect {
  readonly kind: FindingKind;
  /** The call, state or event that the defect concerns. */
  readonly name: string;
  readonly severity: Severity;
  readonly message: string;
  readonly fix: string;
  /** See {@link Finding.assumption}. */
  readonly assumption?: string | undefined;
  /** The node that shows the defect, if any path to it does. */
  readonly node?: Node;
  readonly path: () => readonly Edge[];
  /** Another path to the defect, over the edges that `follows` allows; undefined if there is none. */
  readonly pathOver?: (follows: (edge: Edge) => boolean) => readonly Edge[] | undefined;
  /** For an effect that remains, whether the machine received its call's result. */
  readonly isConfirmed?: boolean;
}

/** See {@link Finding.id}. */
export function idOf({ kind, name }: Pick<Defect, "kind" | "name">): string {
  return `${kind}:${name}`;
}

/**
 * One finding for each id and severity, most severe first. A warning is dropped if a silent finding has the same id.
 *
 * @param defects - must be ordered so that, among defects with the same id and severity, the one to show comes first
 */
export function findingsOf(defects: readonly Defect[], model: Model): readonly Finding[] {
  const { accept = {} } = model.declared.settings;
  const findings = new Map<string, Finding>();
  for (const severity of SEVERITIES) {
    for (const { kind, name, message, fix, assumption, path } of defects.filter(
      (one) => one.severity === severity,
    )) {
      const id = idOf({ kind, name });
      const key = `${id} ${severity === "dead_letter"}`;
      if (findings.has(key)) continue;
      const accepted = accept[id] === undefined ? {} : { accepted: accept[id] };
      findings.set(key, {
        id,
        kind,
        severity,
        ...(assumption === undefined
          ? { message }
          : { message: `${message}, assuming that ${assumption}`, assumption }),
        fix,
        ...accepted,
        path: path().map((edge) => stepOf(model, edge)),
      });
    }
  }
  return [...findings.values()];
}

/** Names in quotes, for a message. */
export function quoted(names: readonly string[]): string {
  return names.map((name) => `'${name}'`).join(", ");
}

const RESULTS = {
  success: "succeeds",
  failure: "fails",
  final_failure: "fails with a non-retryable error",
  found_refused: "is found refused by its lookup",
  timeout: "times out but takes effect",
  bug: "takes effect, then throws a TypeError",
};

function stepOf(model: Model, edge: Edge): PathStep {
  const { stimulus, guards, interrupted } = edge;
  const deadLetters = edge.letters.map(({ reason }) => reason);
  const labelOf = (ref: string): string =>
    callText(model, edge.from.world.calls.find((call) => call.ref === ref) ?? { ref, src: ref });
  const parts = [
    stimulusText(model, edge),
    ...withCounts(guards.map(({ name, passes }) => `guard '${name}' is ${passes}`)),
    ...interrupted.map(
      ({ call, tookEffect }) =>
        `${labelOf(call)} is interrupted ${tookEffect ? "but takes effect" : "without effect"}`,
    ),
    ...deadLetters.map((reason) => `dead letter (${reason})`),
  ];
  return {
    ...stimulus,
    text: parts.join("; "),
    states: statesOf(edge.to),
    transitions: edge.transitions.map(({ id }) => id),
    guards,
    interrupted,
    deadLetters,
  };
}

function withCounts(texts: readonly string[]): readonly string[] {
  return [...new Set(texts)].map((text) => {
    const count = texts.filter((other) => other === text).length;
    return count === 1 ? text : `${text} (${count} times)`;
  });
}

/** The call, timer or event of a step, for a message. */
export function stimulusName({ stimulus, call, timer }: Edge): string {
  if (timer === undefined) return `'${call ? callLabel(call) : stimulus.name}'`;
  const [, delay] = /(?:^|\/)after\.(.+)$/.exec(timer.label) ?? [];
  const owner = timer.state ? ` of '${timer.state}'` : "";
  if (delay === undefined)
    return `the timer for '${timer.label.replace(/^delayed\./, "")}'${owner}`;
  return `the ${/^\d+$/.test(delay) ? `${delay} ms` : `'${delay}'`} timer${owner}`;
}

/** A call's label, followed by its service if the author gave that another name. */
function callText({ saga }: Model, call: Pick<OpenCall, "ref" | "src">): string {
  const label = callLabel(call);
  const service = call.src.slice(call.src.lastIndexOf("/") + 1);
  const isGenerated =
    saga !== undefined || service.startsWith(INLINE) || service.startsWith("xstate.");
  return isGenerated || label.split(/[/#]/).includes(service)
    ? `'${label}'`
    : `'${label}' (${call.src})`;
}

function stimulusText(model: Model, edge: Edge): string {
  const { stimulus, transitions, letters, isForEach, isChild } = edge;
  const name = edge.call ? callText(model, edge.call) : stimulusName(edge);
  switch (stimulus.kind) {
    case "start":
      return "the instance starts";
    case "cancel":
      return stimulus.name === UNDO_EVENT ? "an undo arrives" : "a cancellation arrives";
    case "event": {
      const isUnused = transitions.length === 0 && letters.length === 0;
      return `event '${stimulus.name}' arrives${isUnused ? " and causes no transition" : ""}`;
    }
    case "timer":
      return `${name} fires`;
    case "call": {
      const result =
        isChild && stimulus.result === "timeout"
          ? "fails but leaves an effect"
          : RESULTS[stimulus.result];
      return isForEach && stimulus.result !== "success"
        ? `one item of ${name} succeeds, and the next ${result}`
        : `${name} ${result}`;
    }
  }
}
