import { adviceText, adviseOn } from "../dead-letters/advise.ts";
import { adviseOnStep } from "../dead-letters/advise-on-step.ts";
import type { Incident, Part } from "../operations/incidents/incident.ts";
import type { AlertSignal } from "./alert-rule.ts";
import type { ListedStall } from "./engine-facts.ts";
import type { EngineProblem } from "./engine-problem.ts";
import { HARM_WORDS, type HarmCounts, harmsOf, impactOf } from "./harm-words.ts";
import { HARMS, type Harm, type IncidentFacts } from "./incident-facts.ts";

const CAUSE_CHARACTERS_MAX = 300;

/** A row of the incident list that needs a person. */
export interface IncidentReading {
  /** `order › charge`, or a component of the engine. */
  readonly place: string;
  readonly counts: HarmCounts;
  readonly facts: IncidentFacts;
  /** Set for a problem of the engine, whose `facts.impact` is a sentence that names its place. */
  readonly isOfEngine?: true;
  /** Set for an unavailable service, whose warning soon becomes an error unless it recovers. */
  readonly isOutage?: boolean;
  /** The sagas above its place, from the top down. Unset if its sagas were started in different ways. */
  readonly above?: readonly string[] | undefined;
  /** The failing schedule whose runs are among its sagas. */
  readonly schedule?: string | undefined;
  /** The names to which a rule can be limited. */
  readonly owners: readonly string[];
  /** The older signals that measure the same problem. */
  readonly signals?: readonly AlertSignal[];
  /** The channels that a rule with one of those signals serves. */
  readonly servedChannels?: readonly string[];
}

/** The older signals that measure each kind of problem. */
const SIGNALS: Readonly<Record<EngineProblem["kind"], readonly AlertSignal[]>> = {
  "no-worker": ["no-worker", "oldest-waiting"],
  stalled: ["oldest-waiting"],
  input: ["source-failing"],
  held: ["oldest-waiting", "overdue"],
  loss: [],
  "stalled-orders": [],
  stuck: [],
  service: [],
  "refused-step": [],
  "uncompensated-step": [],
  late: ["oldest-waiting"],
  overdue: ["oldest-waiting", "overdue"],
  "overdue-state": ["overdue"],
};

export function incidentReading(incident: Incident): IncidentReading {
  const { id, consumer: saga, name: step, isCompensation, parts } = incident;
  const partsOf = (harm: Harm): Part[] =>
    parts.filter((part) => harmOf(part, isCompensation) === harm);
  const counts: HarmCounts = Object.fromEntries(HARMS.map((one) => [one, sizeOf(partsOf(one))]));
  const [harm = "dead-letter"] = harmsOf(counts);
  const { severity } = HARM_WORDS[harm];
  const action = partAdviceText(partsOf(harm)[0]) ?? HARM_WORDS[harm].action ?? "";
  const parents = [...new Set(incident.parents?.flat())];
  const [schedule] = parts.flatMap((part) => (part.kind !== "letters" && part.schedule) || []);
  return {
    schedule,
    place: [saga, isCompensation ? `compensation of ${step}` : step].filter(Boolean).join(" › "),
    counts,
    facts: {
      ...{ id, harm, severity, saga, parents, step, isCompensation, action },
      cause: causeOf(incident.error),
      count: counts[harm] ?? 0,
      impact: impactOf(counts, schedule),
      path: `/?incident=${id}`,
      otherCount: 0,
    },
    above: incident.parents?.length === 1 ? incident.parents[0] : undefined,
    owners: [
      saga,
      ...parents,
      ...parts.flatMap((part) => (part.kind === "letters" ? part.project : [])),
    ],
    signals: harm === "failing-step" && !schedule ? ["failed-sagas"] : [],
  };
}

/** Empty if the problem is too recent to be sent, or another one explains it. */
export function problemReadings(problem: EngineProblem): IncidentReading[] {
  const { key: id, harm, place, name, count, label, detail, link, owners } = problem;
  if (harm === undefined || problem.explainedBy !== undefined) return [];
  const { severity, action = "" } = HARM_WORDS[harm];
  const facts: IncidentFacts = {
    ...{ id, harm, severity, count, saga: name, parents: [], isCompensation: false },
    step: "state" in problem ? problem.state : "step" in problem ? problem.step : "",
    cause: causeOf(problem.error ?? ""),
    impact: `${[label, name].filter(Boolean).join(" ")} ${detail}`,
    action: problem.action ?? action,
    ...(problem.kind === "stalled-orders" && namesOfStall(problem.stall)),
    ...(problem.kind === "service" && problem.names),
    path: link.path,
    otherCount: 0,
  };
  const signals = SIGNALS[problem.kind];
  const isOutage = problem.kind === "service";
  return [{ place, counts: { [harm]: count }, facts, isOfEngine: true, isOutage, owners, signals }];
}

function namesOfStall({ receiver, after }: ListedStall): Pick<IncidentFacts, "saga" | "step"> {
  return { saga: receiver?.name ?? after.service ?? after.topic, step: after.event };
}

/** One short line, without the characters that PostgreSQL refuses in a text. */
function causeOf(error: string): string {
  const characters = [...error.replace(/[\s\p{Cc}\p{Cs}]+/gu, " ")];
  if (characters.length <= CAUSE_CHARACTERS_MAX) return characters.join("");
  // Half of an e-mail address would not be masked.
  const start = characters.slice(0, CAUSE_CHARACTERS_MAX).join("");
  return `${start.replace(/[\w.%+@-]{1,100}$/, "")}…`;
}

/** The advice for dead letters or a failed compensation. Undefined for other parts, which use the `action` of `HARM_WORDS`. */
function partAdviceText(part: Part | undefined): string | undefined {
  if (part?.kind === "failed") return adviceText(adviseOnStep({ kind: "compensation-failed" }));
  if (part?.kind !== "letters") return undefined;
  const { sharedTopic, work, standing, hasSucceeded, isInDoubt } = part;
  if (sharedTopic) return `${sharedTopic.advice} ${sharedTopic.line}`;
  return adviceText(adviseOn({ ...work, hasSucceeded, isInDoubt }, standing));
}

function harmOf(part: Part, isCompensation: boolean): Harm {
  if (part.kind === "failed") return "failed-compensation";
  if (part.kind === "compensated" && part.isOutage) return "failing-step";
  if (part.kind === "retrying" && part.isOutage) return "lasting-retries";
  if (part.kind !== "letters") return part.kind;
  const { reason } = part.work;
  if (isCompensation) return "failed-compensation";
  if (reason === "unknown_outcome") return part.hasSucceeded ? "effect-remains" : "unknown-outcome";
  if (reason === "paused") return part.isInDoubt ? "paused-in-doubt" : "stopped";
  return adviseOn(part.work, part.standing).isUnused ? "unused-event" : "dead-letter";
}

function sizeOf(parts: readonly Part[]): number {
  return parts.reduce((total, { count }) => total + count, 0);
}
