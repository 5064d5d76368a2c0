import { EMPTY_FORM, readForm } from "@/components/command/action-form.ts";
import type { BulkActionKind } from "@/components/command/actions.ts";
import type { RouterInputs } from "@/trpc/react.tsx";
import type { ChosenInstance } from "./compare-choice.ts";
import type { InstanceFilter } from "./instance-filter.ts";

type Preview = RouterInputs["instanceJobs"]["preview"];

export interface BulkForm {
  readonly kind: BulkActionKind;
  readonly event: string;
  readonly payload: string;
  readonly version: string;
  readonly states: string;
}

/**
 * The target of a bulk action: the checked rows or, if there are none, all matches of the filter. Returns an error
 * message if there is no valid target.
 */
export function targetOf(
  filter: InstanceFilter,
  chosen: readonly ChosenInstance[],
): Omit<Preview, "action"> | string {
  const [machine, ...others] = new Set(chosen.map(({ machineId }) => machineId));
  if (others.length > 0)
    return "The selected instances belong to several machines. Select instances of one machine.";
  if (machine !== undefined) return { machine, subjects: chosen.map(({ subject }) => subject) };
  if (filter.machine === undefined)
    return "Filter by a machine, or select instances of one machine.";
  return { ...filter, machine: filter.machine };
}

/** Convert the form to an action. Returns an error message if the form is invalid. */
export function actionOf({ kind, states, ...fields }: BulkForm): Preview["action"] | string {
  const pairs = states
    .split(",")
    .filter((pair) => pair.trim() !== "")
    .map((pair) => pair.split("=").map((side) => side.trim()));
  if (kind === "migrate" && pairs.some((pair) => pair.length !== 2 || pair.includes("")))
    return "Write the state mapping as old=new, separated by commas.";
  const read = readForm(kind, { ...EMPTY_FORM, ...fields, states: Object.fromEntries(pairs) });
  return read.kind === "order" ? (read.order as Preview["action"]) : read.why;
}
