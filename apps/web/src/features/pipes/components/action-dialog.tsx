import { type ReactNode, useState } from "react";
import { Button } from "@/ui/button.tsx";
import { Dialog, DialogFooter } from "@/ui/dialog.tsx";
import { ReasonField } from "@/ui/reason-field.tsx";

/**
 * Dialog for an action on a feed, schedule or worker, with its fields, dry run result and reason. Confirming requires a
 * dry run with the same inputs. The Enter key never confirms.
 */
export function ActionDialog(props: {
  readonly title: string;
  readonly onClose: () => void;
  /** The action's input fields, if any. */
  readonly children?: ReactNode;
  /** The dry run's result; undefined if none has run for the current inputs. */
  readonly dryRunResult: ReactNode | undefined;
  readonly error: string | undefined;
  readonly isBusy: boolean;
  /** Starts the dry run. Absent if the action's result is known without a dry run. */
  readonly onDryRun?: () => void;
  readonly verb: string;
  readonly onConfirm: (reason: string) => void;
  /** The equivalent CLI command. */
  readonly command?: string;
}) {
  const { title, onClose, dryRunResult, error, isBusy, verb } = props;
  const [reason, setReason] = useState("");
  return (
    <Dialog open onClose={onClose} label={title}>
      <div className="flex min-h-0 flex-col gap-3 overflow-y-auto px-5 py-4 text-12">
        {props.children}
        <div role="status" className="rounded-2 bg-surface-2 px-3 py-2 leading-[20px]">
          {dryRunResult ?? (
            <span className="text-ink-3">
              A dry run shows the result without changing anything.
            </span>
          )}
        </div>
        <ReasonField value={reason} onChange={setReason} error={error} />
        {props.command && <code className="mono text-ink-3">{props.command}</code>}
      </div>
      <DialogFooter>
        <Button onClick={onClose}>Cancel</Button>
        {props.onDryRun && (
          <Button kind="solid" disabled={isBusy} onClick={props.onDryRun}>
            Dry run
          </Button>
        )}
        <Button
          kind="danger"
          disabled={isBusy || dryRunResult === undefined || reason.trim() === ""}
          onClick={() => props.onConfirm(reason)}
        >
          {verb}
        </Button>
      </DialogFooter>
    </Dialog>
  );
}
