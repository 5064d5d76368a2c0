import { maskKeptErrors } from "../../instances/actors/error-masks.ts";
import { describeMask, findMasks } from "../../kernel/redaction/find-masks.ts";
import type { PlanEnvironment } from "../../planner/plan-environment.ts";
import type { InstanceRecord } from "../../ports/records.ts";
import { type Finding, finding } from "../findings.ts";
import type { InstanceAction } from "./instance-action.ts";

/** Refuse a payload or result that was copied from masked data, and warn about one that may have been. */
export function maskFindings(
  { capture }: PlanEnvironment,
  action: InstanceAction,
  { snapshot, machineId }: InstanceRecord,
): readonly Finding[] {
  const typed = [
    ...(action.kind === "send" ? findMasks(action.payload, "payload") : []),
    ...(action.kind === "skip" ? findMasks(action.output, "output") : []),
  ];
  const [first] = typed;
  if (first === undefined) return [];
  const textsOf = (value: unknown) => new Set(findMasks(value).map(({ text }) => text));
  const stored = textsOf(snapshot);
  const shown = textsOf(capture.shown.redact(maskKeptErrors(snapshot), machineId).value);
  const copied = typed.find(
    ({ text, isCertain }) => isCertain || (shown.has(text) && !stored.has(text)),
  );
  const { text, path } = copied ?? first;
  const mask = {
    text,
    path: capture.shown.scrub(path, machineId),
    isCertain: copied !== undefined,
  };
  return [finding("Request", copied ? "refusal" : "warning", describeMask(mask))];
}
