import type { Chart } from "../../charts/chart.ts";
import type { Fingerprints } from "../../charts/xstate/fingerprint.ts";
import { compareInlineCode } from "../../charts/xstate/inline-names.ts";
import { addedOptionsOf } from "../../sagas/added-options.ts";
import { findChangedStep } from "../../sagas/changed-steps.ts";
import { changedChildrenOf } from "../../sagas/chart-children.ts";
import { findMissingResult } from "../../sagas/missing-results.ts";
import { type Candidate, type StoredVersion, versionOf } from "./choose-code.ts";

/**
 * Objections to running a stored chart on code that implements every name that the chart uses. Each message is appended
 * to a prefix such as "machine 'm' version 1", and includes a remedy.
 */
export interface Judgement {
  /** Why the chart's instances must be held until other code is deployed. */
  readonly hold?: string | undefined;
  /** Why old and new instances cannot be distinguished, so that none can be held. They continue, but `project check` fails. */
  readonly risk?: string | undefined;
  readonly warning?: string | undefined;
}

/** The message for a version whose code is missing, with the operator's options. */
export function missingCodeText(problem: string): string {
  return `needs logic that is missing or has changed in this deployment (${problem}): list that version under 'previous' and deploy again, or start a worker with its code; use 'sagascope instances migrate' only if its dry run shows that nothing runs twice`;
}

/**
 * The charts whose code has already run a stored chart's instances. A step or context field that appears in one of
 * these charts does not count as newly added.
 */
export function earlierChartsOf({ chart, chartAtUpgrade }: StoredVersion): readonly Chart[] {
  return chartAtUpgrade === undefined ? [chart] : [chart, chartAtUpgrade];
}

/**
 * Decide whether a candidate definition may run a stored chart. Instances are held if the code may not be meant for them.
 */
export function judgeCode(
  stored: StoredVersion,
  candidate: Candidate,
  all: readonly Candidate[],
  fingerprints: Fingerprints | undefined,
): Judgement {
  const tree = candidate.definition.logic.xstate;
  const inline = tree && compareInlineCode(stored.chart, tree, fingerprints);
  if (inline?.problem !== undefined) return { hold: missingCodeText(inline.problem) };
  // The new code would repeat the work of a call in flight, and could not undo what the old code did.
  const [changed] = changedChildrenOf(stored.chart, candidate.chart);
  if (changed !== undefined) {
    const [name, runs] = changed;
    return {
      hold: `cannot run code in which '${name}' runs ${runs}: give that code its own 'version', and ${listText(stored.chart)}`,
    };
  }
  const judgement =
    candidate.relation === "other"
      ? judgeOtherVersion(stored, candidate)
      : judgeEdit(stored, candidate, all);
  const names = inline?.unverified.map((name) => `'${name}'`).join(", ");
  const options = addedOptionsOf(stored.chart, candidate.chart).join(", ");
  const warnings = [
    judgement.warning,
    names &&
      `has inline functions that this build has renamed, and that are recognised only by their places (${names}): make sure that none was swapped or replaced`,
    options &&
      `keeps its own chart, so its instances run without ${options}: if they need that, move them with 'sagascope instances migrate' after the deploy`,
  ];
  return { ...judgement, warning: warnings.filter(Boolean).join(". It also ") || undefined };
}

/** The remedy for an edit that is incompatible with a chart's running instances. */
export function raiseVersionText(chart: Chart): string {
  return `raise 'version' and ${choiceText(chart)}`;
}

/**
 * The remedy text for when new code expects a value that old instances lack, although their version is listed under
 * `compatibleWith`.
 */
export const COMPATIBLE_REMEDY =
  "make sure that the new code works without it, or list the old definition under 'previous' instead of 'compatibleWith'";

function judgeOtherVersion(stored: StoredVersion, candidate: Candidate): Judgement {
  const { chart, definition, isSameShape } = candidate;
  const code = `the code of version ${versionOf(chart)}`;
  const remedy = `${choiceText(stored.chart)}, or move its instances with 'sagascope instances migrate'`;
  const missing = missingResultText(stored, chart);
  if (missing !== undefined) return { hold: `cannot run ${code}, ${missing}: ${remedy}` };
  // Hold the instances: if the version was raised but the states did not change, a function must have changed.
  if (definition.logic.xstate !== undefined && isSameShape) {
    const why = "which has the same states and so presumably other functions";
    return { hold: `cannot run ${code}, ${why}: ${remedy}` };
  }
  return { hold: `is not listed under 'previous', and ${code} may not be meant for it: ${remedy}` };
}

function judgeEdit(
  stored: StoredVersion,
  candidate: Candidate,
  all: readonly Candidate[],
): Judgement {
  const { chart, relation, isCurrent, distance } = candidate;
  const remedy = raiseVersionText(stored.chart);
  const missing = missingResultText(stored, chart);
  const changed = findChangedStep(stored.chart, chart);
  if (relation === "compatible") {
    const code = `the code of version ${versionOf(chart)}`;
    if (changed !== undefined) {
      return {
        hold: `cannot run ${code}, in which ${changed}: list the old definition under 'previous' instead of 'compatibleWith'`,
      };
    }
    return { warning: missing && `runs ${code}, ${missing}: ${COMPATIBLE_REMEDY}` };
  }
  if (changed !== undefined)
    return {
      hold: `cannot run edited code, in which ${changed}: raise 'version' and ${listText(stored.chart)}`,
    };
  if (missing !== undefined) return { hold: `cannot run edited code, ${missing}: ${remedy}` };
  if (relation === "upgrade") {
    return {
      warning: `runs the code of version ${versionOf(chart)}, which was current before Sagascope was upgraded: ${choiceText(stored.chart)}`,
    };
  }
  const isTwin = (other: Candidate) =>
    !other.isCurrent &&
    other.relation === "own" &&
    other.isSameShape &&
    other.distance === distance;
  if (isCurrent && candidate.isSameShape && all.some(isTwin)) {
    return {
      risk: "is listed under 'previous', but the current code has the same version and chart, so its instances run the current code: raise 'version'",
    };
  }
  return {};
}

function missingResultText(stored: StoredVersion, chart: Chart): string | undefined {
  const missing = findMissingResult(earlierChartsOf(stored), chart);
  return (
    missing &&
    `in which step '${missing.step}' may read the result of '${missing.result}', which its instances do not have by then`
  );
}

function listText(chart: Chart): string {
  const old = chart.version === undefined ? "without a version" : `with version '${chart.version}'`;
  return `list the old definition (${old}) under 'previous'`;
}

function choiceText(chart: Chart): string {
  return `${listText(chart)}, or set compatibleWith: ["${versionOf(chart)}"] if the new code is meant for its instances`;
}
