import type { ReactNode } from "react";
import { MutationErrorNote } from "@/trpc/mutation-error-note.tsx";
import type { RouterInputs } from "@/trpc/react.tsx";
import { useInstanceDryRun } from "@/trpc/use-instance-dry-run.ts";
import { Button } from "@/ui/button.tsx";
import { DialogFooter } from "@/ui/dialog.tsx";
import { Note } from "@/ui/note.tsx";

/** The body of a dialog that selects a group's instances for an action, and opens the dry run. */
export function GroupDryRun(props: {
  readonly selection: RouterInputs["instanceJobs"]["preview"];
  readonly children: ReactNode;
}) {
  const dryRun = useInstanceDryRun();
  return (
    <>
      <div className="grid min-h-0 gap-3 overflow-y-auto px-5 py-4 wrap-anywhere">
        {props.children}
        {dryRun.isEmpty && <Note kind="warn" title="No instance is left in this group." />}
        {dryRun.error && (
          <MutationErrorNote title="The dry run did not start." error={dryRun.error} />
        )}
      </div>
      <DialogFooter hint="Nothing changes until you apply the dry run.">
        <Button
          kind="solid"
          glyph="flask"
          disabled={dryRun.isBusy}
          onClick={() => dryRun.start(props.selection)}
        >
          Start dry run
        </Button>
      </DialogFooter>
    </>
  );
}
