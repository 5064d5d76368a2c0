import { useState } from "react";
import { ofInstances } from "@/components/jobs/bulk-format.ts";
import { describeJobAction } from "@/components/jobs/instance-job-format.ts";
import { JobForm } from "@/components/jobs/job-form.tsx";
import { formatPlural } from "@/lib/format-number.ts";
import { MutationErrorNote } from "@/trpc/mutation-error-note.tsx";
import { useTRPC } from "@/trpc/react.tsx";
import { useHasPermission } from "@/trpc/use-me.ts";
import { useMutation } from "@/trpc/use-mutation.ts";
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
 * Creates a frozen selection of the listed or checked instances with an action, and shows its dry run. Requires the
 * `operate` permission.
 */
export function BulkActionButton(props: BulkProps) {
  const [open, setOpen] = useState(false);
  if (!useHasPermission("operate")) return null;
  const close = () => setOpen(false);
  return (
    <>
      <Button onClick={() => setOpen(true)}>{TITLE}…</Button>
      <Dialog open={open} onClose={close} label={TITLE} className="m-auto w-[940px]">
        <Form {...props} onClose={close} />
      </Dialog>
    </>
  );
}

function Form({
  filter,
  count,
  chosen,
  hiddenCount,
  onClose,
}: BulkProps & { readonly onClose: () => void }) {
  const [form, setForm] = useState(EMPTY);
  const frozen = useMutation(useTRPC().instanceJobs.preview.mutationOptions());
  if (frozen.data && frozen.data.instances > 0) {
    const { id, hash, instances: letters, action, machineId } = frozen.data;
    return (
      <JobForm
        selection={ofInstances({ id, hash, letters, kind: form.kind, action })}
        onClose={onClose}
      >
        <p className="wrap-anywhere">
          <b className="font-strong">{describeJobAction({ kind: form.kind, action })}</b>, for{" "}
          {formatPlural(letters, "instance")} of {machineId}. One that takes a transition meanwhile
          is skipped.
        </p>
      </JobForm>
    );
  }
  const target = targetOf(filter, chosen);
  if (typeof target === "string") return <Note kind="info" className="m-5" title={target} />;
  const action = actionOf(form);
  const isEmpty = frozen.isSuccess || (!target.subjects && count === "0");
  const change = (next: BulkForm) => {
    frozen.reset();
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
        {frozen.error && (
          <MutationErrorNote title="The dry run did not start." error={frozen.error} />
        )}
      </div>
      <DialogFooter
        hint={typeof action === "string" ? action : "Nothing changes until you apply the dry run."}
      >
        <Button
          kind="solid"
          glyph="flask"
          disabled={typeof action === "string" || isEmpty || frozen.isPending}
          onClick={() => typeof action !== "string" && frozen.mutate({ ...target, action })}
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
