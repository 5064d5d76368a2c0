import { plural } from "../kernel/plural.ts";
import type { Incident, Part } from "../operations/incidents/incident.ts";
import { UNUSED_REASONS } from "../operations/incidents/merge-findings.ts";
import { HARMS, type Harm, type IncidentFacts } from "./incident-facts.ts";

const CAUSE_CHARACTERS_MAX = 300;

/** What an alert stores of a row of the incident list, to recognize it later. It has no business data. */
export interface IncidentTrace {
  readonly id: string;
  /** `order › charge` */
  readonly place: string;
  /** Worst first. */
  readonly harms: readonly Harm[];
  readonly isFold: boolean;
  /** These outlast `id`, which changes with the sampled errors. */
  readonly partIds: readonly string[];
  readonly firstAtMs?: number | undefined;
  readonly lastAtMs?: number | undefined;
}

/** A row of the incident list that needs a person. */
export interface IncidentReading {
  readonly trace: IncidentTrace;
  readonly facts: IncidentFacts;
  /** The sagas above its place, from the top down. Unset if its sagas were started in different ways. */
  readonly above?: readonly string[] | undefined;
  /** The number of its sagas and messages, whatever their harm. */
  readonly size: number;
  /** The names to which a rule can be limited. */
  readonly owners: readonly string[];
}

interface HarmWords extends Pick<IncidentFacts, "severity" | "action"> {
  counted(count: number): string;
}

export const HARM_WORDS: Readonly<Record<Harm, HarmWords>> = {
  "unknown-outcome": {
    severity: "critical",
    counted: (count) => plural(count, "unknown outcome"),
    action: "Ask the provider whether each call took effect, then undo it or record the answer.",
  },
  "effect-remains": {
    severity: "critical",
    counted: (count) => `${plural(count, "call")} found in effect`,
    action: "Undo each call, or record that it is kept.",
  },
  "failed-compensation": {
    severity: "critical",
    counted: (count) => plural(count, "failed compensation"),
    action: "Fix the cause, then retry the compensation.",
  },
  "paused-in-doubt": {
    severity: "critical",
    counted: (count) => `${count} paused (may have taken effect)`,
    action:
      "An earlier attempt may have taken effect. Check with the provider, fix the cause, then retry the step.",
  },
  stopped: {
    severity: "error",
    counted: (count) => `${count} paused`,
    action: "Fix the cause, then retry the step.",
  },
  lookups: {
    severity: "error",
    counted: (count) => plural(count, "pending call"),
    action: "Check the step's lookup and its credentials. The calls continue once it finds them.",
  },
  "dead-letter": {
    severity: "error",
    counted: (count) => plural(count, "dead letter"),
    action: "Fix the cause, then replay the dead letters, or resolve them.",
  },
  compensated: {
    severity: "warning",
    counted: (count) => `${plural(count, "saga")} compensated`,
    action: "Fix the cause, then restart the sagas that are still wanted.",
  },
  retrying: {
    severity: "warning",
    counted: (count) => `${count} retrying`,
    action: "Fix the cause before the attempts run out.",
  },
  "unused-event": {
    severity: "warning",
    counted: (count) => plural(count, "unused event"),
    action:
      "Their instances can no longer take these events. Handle them another way, then resolve them.",
  },
};

export function incidentReading(incident: Incident): IncidentReading {
  const { id, consumer: saga, name: step, isCompensation, parts } = incident;
  const partsOf = (harm: Harm): Part[] =>
    parts.filter((part) => harmOf(part, isCompensation) === harm);
  const countOf = (harm: Harm): number => sizeOf(partsOf(harm));
  const harms = HARMS.filter((one) => countOf(one) > 0);
  const [harm = "dead-letter"] = harms;
  const { severity } = HARM_WORDS[harm];
  const action = specialActionOf(partsOf(harm)[0]) ?? HARM_WORDS[harm].action;
  const parents = [...new Set(incident.parents?.flat())];
  // One line, without the characters that PostgreSQL refuses in a text.
  const cause = [...incident.error.replace(/[\s\p{Cc}\p{Cs}]+/gu, " ")];
  if (cause.length > CAUSE_CHARACTERS_MAX) cause.splice(CAUSE_CHARACTERS_MAX, cause.length, "…");
  return {
    trace: {
      id,
      harms,
      place: [saga, isCompensation ? `compensation of ${step}` : step].filter(Boolean).join(" › "),
      isFold: parts.some(({ fold }) => fold),
      partIds: parts.map((part) => part.id),
      firstAtMs: incident.firstAt?.getTime(),
      lastAtMs: incident.lastAt?.getTime(),
    },
    facts: {
      ...{ id, harm, severity, saga, parents, step, isCompensation, action },
      cause: cause.join(""),
      count: countOf(harm),
      impact: harms.map((one) => HARM_WORDS[one].counted(countOf(one))).join(", "),
      path: `/?incident=${id}`,
      otherCount: 0,
    },
    above: incident.parents?.length === 1 ? incident.parents[0] : undefined,
    size: sizeOf(parts),
    owners: [
      saga,
      ...parents,
      ...parts.flatMap((part) => (part.kind === "letters" ? part.project : [])),
    ],
  };
}

/** Instances that are stuck without an open dead letter, as after someone has resolved that of a paused saga. */
export function stuckReading(machine: string, state: string, count: number): IncidentReading {
  const id = `stuck ${machine} ${state}`;
  return {
    trace: { id, place: `${machine} › ${state}`, harms: ["stopped"], isFold: false, partIds: [] },
    facts: {
      ...{ id, saga: machine, parents: [], step: state, isCompensation: false, count },
      harm: "stopped",
      severity: HARM_WORDS.stopped.severity,
      cause: "no call, timer or event can advance them",
      impact: `${plural(count, "instance")} stuck`,
      action: "Open each instance to see what it needs.",
      path: `/instances?${new URLSearchParams({ is: "stuck", machine, state })}`,
      otherCount: 0,
    },
    size: count,
    owners: [machine],
  };
}

/** The advice for dead letters that a replay does not repair. */
function specialActionOf(part: Part | undefined): string | undefined {
  if (part?.kind !== "letters") return undefined;
  const { sharedTopic, work } = part;
  if (sharedTopic) return `${sharedTopic.advice} ${sharedTopic.line}`;
  if (work.reason === "unstorable_result")
    return "The calls have succeeded, so do not repeat them. Open each one, and supply its result.";
  return work.source === "state" && !work.step
    ? "Fix the cause, then resume the instances."
    : undefined;
}

function harmOf(part: Part, isCompensation: boolean): Harm {
  if (part.kind === "failed") return "failed-compensation";
  if (part.kind !== "letters") return part.kind;
  const { reason } = part.work;
  if (isCompensation) return "failed-compensation";
  if (reason === "unknown_outcome") return part.hasSucceeded ? "effect-remains" : "unknown-outcome";
  if (reason === "paused") return part.isInDoubt ? "paused-in-doubt" : "stopped";
  return UNUSED_REASONS.includes(reason) ? "unused-event" : "dead-letter";
}

function sizeOf(parts: readonly Part[]): number {
  return parts.reduce((total, { count }) => total + count, 0);
}
