import { type ReactNode, useState } from "react";
import { MutationErrorNote } from "@/trpc/mutation-error-note.tsx";
import { Button } from "@/ui/button.tsx";
import { Dialog, DialogFooter } from "@/ui/dialog.tsx";
import { ReasonField } from "@/ui/reason-field.tsx";

/**
 * Confirms an action that needs only a reason, then shows the result in place of the form. The Enter key never
 * confirms.
 */
export function ReasonDialog(props: {
  readonly title: string;
  readonly sub?: string;
  readonly description: ReactNode;
  readonly button: string;
  readonly isPending: boolean;
  readonly error: unknown;
  /** Shown once the action has finished. */
  readonly result: ReactNode | undefined;
  readonly onConfirm: (reason: string) => void;
  readonly onClose: () => void;
}) {
  const { title, sub, description, button, isPending, error, result, onConfirm, onClose } = props;
  const [reason, setReason] = useState("");
  return (
    <Dialog open onClose={onClose} label={title} sub={sub}>
      <div className="min-h-0 flex-1 overflow-y-auto px-5 py-4">
        {result ?? (
          <>
            <p className="mb-3 text-12 text-ink-2">{description}</p>
            {error !== null && error !== undefined && (
              <MutationErrorNote className="mb-3" title="The request was rejected." error={error} />
            )}
            <ReasonField value={reason} autoFocus onChange={setReason} />
          </>
        )}
      </div>
      <DialogFooter>
        <Button onClick={onClose}>{result === undefined ? "Cancel" : "Close"}</Button>
        {result === undefined && (
          <Button
            kind="solid"
            disabled={reason.trim() === "" || isPending}
            onClick={() => onConfirm(reason)}
          >
            {button}
          </Button>
        )}
      </DialogFooter>
    </Dialog>
  );
}
