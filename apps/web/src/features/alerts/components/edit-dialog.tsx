import type { FormEvent, ReactNode } from "react";
import { messageOf } from "@/trpc/query-view.tsx";
import { useTRPC } from "@/trpc/react.tsx";
import { useReadAgain } from "@/trpc/read-again.ts";
import { Button } from "@/ui/button.tsx";
import { Dialog, DialogFooter } from "@/ui/dialog.tsx";
import { TextField } from "@/ui/field.tsx";

/** Creates or edits a channel or rule. The form is remounted each time the dialog opens, which resets it. */
export function EditDialog<Edited>(props: {
  readonly what: "channel" | "rule";
  readonly edited: Edited | "new" | undefined;
  readonly onClose: () => void;
  readonly renderForm: (edited: Edited | undefined) => ReactNode;
}) {
  const { what, edited, onClose, renderForm } = props;
  const title = edited === "new" ? `New ${what}` : `Change ${what}`;
  return (
    <Dialog open={edited !== undefined} onClose={onClose} label={title}>
      {edited !== undefined && renderForm(edited === "new" ? undefined : edited)}
    </Dialog>
  );
}

interface MutationState {
  readonly isPending: boolean;
  readonly error: unknown;
}

/** The parts that the channel and rule forms share: the name field, the error message and the buttons. */
export function EditForm(props: {
  readonly what: "channel" | "rule";
  readonly name: string;
  readonly onName: (name: string) => void;
  readonly save: MutationState;
  readonly onSave: () => void;
  readonly remove: MutationState;
  /** Undefined for an item that has not been saved yet. */
  readonly onRemove: (() => void) | undefined;
  readonly onClose: () => void;
  readonly children: ReactNode;
}) {
  const { what, name, save, remove, onRemove, onClose } = props;
  const failed = save.error ?? remove.error;
  const submit = (event: FormEvent) => {
    event.preventDefault();
    props.onSave();
  };
  return (
    <form onSubmit={submit} className="flex min-h-0 flex-col">
      <div className="flex min-h-0 flex-col gap-3 overflow-y-auto px-5 py-4">
        <TextField
          label="Name"
          required
          value={name}
          onChange={(event) => props.onName(event.target.value)}
        />
        {props.children}
        {failed != null && (
          <p role="alert" className="text-12 text-red">
            {messageOf(failed)}
          </p>
        )}
      </div>
      <DialogFooter>
        {onRemove && (
          <Button className="mr-auto" disabled={remove.isPending} onClick={onRemove}>
            Delete {what}
          </Button>
        )}
        <Button onClick={onClose}>Cancel</Button>
        <Button kind="solid" type="submit" disabled={name.trim() === "" || save.isPending}>
          Save {what}
        </Button>
      </DialogFooter>
    </form>
  );
}

/** Returns a mutation callback that refetches all alert queries and then closes the dialog. */
export function useAfterChange(onClose: () => void): () => Promise<void> {
  const trpc = useTRPC();
  const refresh = useReadAgain(trpc.alerts.pathFilter());
  return () => refresh().then(onClose);
}
