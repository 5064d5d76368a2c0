import { useState } from "react";
import { formatPlural } from "@/lib/format-number.ts";
import { MutationErrorNote } from "@/trpc/mutation-error-note.tsx";
import { useInstanceDryRun } from "@/trpc/use-instance-dry-run.ts";
import { useHasPermission } from "@/trpc/use-me.ts";
import { Button } from "@/ui/button.tsx";
import { Dialog, DialogFooter } from "@/ui/dialog.tsx";
import { Note } from "@/ui/note.tsx";
import { actionOf, type BulkForm, targetOf } from "../bulk-form.ts";
import type { ChosenInstance } from "../compare-choice.ts";
import { describeInstanceListFilter, type InstanceFilter } from "../instance-filter.ts";
import { BulkActionFields } from "./bulk-action-fields.tsx";

interface BulkProps {
  readonly filter: InstanceFilter;
  /** How many instances match the filter, as the list shows it. */
  readonly count: string;
  /** The checked rows that are visible in the list. */
  readonly chosen: readonly ChosenInstance[];
  /** The number of checked instances that are kept for a comparison but are not in the list. */
  readonly hiddenCount: number;
}

const NAMED_MAX = 10;
const TITLE = "Bulk action";
const EMPTY: BulkForm = { kind: "resume", event: "", payload: "", version: "", states: "" };

/**
 * Creates a frozen selection of the listed or checked instances with an action, and opens its dry run. Requires the
 * `operate` permission.
 */
export function BulkActionButton(props: BulkProps) {
  const [open, setOpen] = useState(false);
  if (!useHasPermission("operate")) return null;
  const close = () => setOpen(false);
  return (
    <>
      <Button onClick={() => setOpen(true)}>{TITLE}…</Button>
      <Dialog open={open} onClose={close} label={TITLE} className="m-auto w-[660px]">
        <Form {...props} />
      </Dialog>
    </>
  );
}

function Form({ filter, count, chosen, hiddenCount }: BulkProps) {
  const [form, setForm] = useState(EMPTY);
  const dryRun = useInstanceDryRun();
  const target = targetOf(filter, chosen);
  if (typeof target === "string") return <Note kind="info" className="m-5" title={target} />;
  const action = actionOf(form);
  const isEmpty = dryRun.isEmpty || (!target.subjects && count === "0");
  const change = (next: BulkForm) => {
    dryRun.reset();
    setForm(next);
  };
  return (
    <>
      <div className="grid min-h-0 gap-3 overflow-y-auto px-5 py-4">
        <p className="wrap-anywhere">
          <b className="font-strong">
            {target.subjects
              ? formatPlural(target.subjects.length, "selected instance")
              : `${count} matching ${count === "1" ? "instance" : "instances"}`}
          </b>
          {target.subjects
            ? ` of ${target.machine}: ${subjectWords(target.subjects)}.`
            : `, on every page: ${describeInstanceListFilter(filter)}.`}{" "}
          The dry run leaves out those that the action cannot apply to.
          {hiddenCount > 0 &&
            ` Not included: ${formatPlural(hiddenCount, "ticked instance")} outside this list.`}
        </p>
        <BulkActionFields machineId={target.machine} form={form} onChange={change} />
        {isEmpty && <Note kind="warn" title="This action applies to none of these instances." />}
        {dryRun.error && (
          <MutationErrorNote title="The dry run did not start." error={dryRun.error} />
        )}
      </div>
      <DialogFooter
        hint={typeof action === "string" ? action : "Nothing changes until you apply the dry run."}
      >
        <Button
          kind="solid"
          glyph="flask"
          disabled={typeof action === "string" || isEmpty || dryRun.isBusy}
          onClick={() => typeof action !== "string" && dryRun.start({ ...target, action })}
        >
          Start dry run
        </Button>
      </DialogFooter>
    </>
  );
}

function subjectWords(subjects: readonly string[]): string {
  const rest = subjects.length - NAMED_MAX;
  return `${subjects.slice(0, NAMED_MAX).join(", ")}${rest > 0 ? ` and ${rest} more` : ""}`;
}
