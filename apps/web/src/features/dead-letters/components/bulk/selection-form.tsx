import type { ComponentProps, ReactNode } from "react";
import {
  bulkButtonLabel,
  bulkDisabledReason,
  type Selection,
} from "@/components/jobs/bulk-format.ts";
import { ConsentFields } from "@/components/jobs/consent-fields.tsx";
import { DialogFoot } from "@/components/jobs/dialog-foot.tsx";
import { useConsent } from "@/components/jobs/use-consent.tsx";
import { Button } from "@/ui/button.tsx";
import { SelectionFacts, SelectionKinds } from "./selection-facts.tsx";

export interface BulkFormProps {
  readonly selection: Selection;
  readonly onClose: () => void;
}

interface SelectionFormProps extends BulkFormProps {
  /** The outcome, shown above the selection. */
  readonly result?: ReactNode;
  readonly isPending: boolean;
  readonly error: unknown;
  readonly button: Pick<ComponentProps<typeof Button>, "kind" | "glyph" | "disabled" | "children">;
  readonly onConfirm: (input: { selectionId: string; hash: string; reason: string }) => void;
  readonly children: ReactNode;
}

/** The form of a bulk action that needs a reason but no dry run. */
export function SelectionForm(props: SelectionFormProps) {
  const { selection, isPending, button } = props;
  const [consent, setConsent] = useConsent();
  const obstacle = bulkDisabledReason({
    selection,
    ...consent,
    dryRunJob: undefined,
    numbersFit: true,
    isPending,
  });
  const input = { selectionId: selection.id, hash: selection.hash, reason: consent.reason };
  return (
    <>
      <div className="min-h-0 flex-1 overflow-y-auto px-5 py-4">
        {props.result}
        <SelectionFacts selection={selection} />
        <div className="mt-2.5 border-t border-line pt-2.5">
          <SelectionKinds selection={selection} />
        </div>
        {props.children}
        <ConsentFields count={selection.letters} value={consent} onChange={setConsent} />
      </div>
      <DialogFoot obstacle={obstacle} error={props.error} onClose={props.onClose}>
        <Button
          {...button}
          disabled={obstacle !== undefined || button.disabled}
          onClick={() => props.onConfirm(input)}
        >
          {button.children ?? bulkButtonLabel(selection)}
        </Button>
      </DialogFoot>
    </>
  );
}
