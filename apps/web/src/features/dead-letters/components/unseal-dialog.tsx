import { FormDialog } from "@/components/form-dialog.tsx";
import { useTRPC } from "@/trpc/react.tsx";
import { useMutation } from "@/trpc/use-mutation.ts";
import { JsonView } from "@/ui/json-view.tsx";

/**
 * Shows the original values of masked fields, only while the dialog is open. The audit log records who saw which
 * fields.
 */
export function UnsealDialog(props: {
  readonly letterId: string;
  readonly redacted: number;
  readonly onClose: () => void;
}) {
  const { letterId, redacted, onClose } = props;
  const trpc = useTRPC();
  // `gcTime: 0` removes the unsealed values from the cache when the dialog closes.
  const unseal = useMutation(trpc.deadLetters.unseal.mutationOptions({ gcTime: 0 }));
  return (
    <FormDialog
      label={`Unseal ${redacted} masked ${redacted === 1 ? "field" : "fields"}`}
      verb="Unseal"
      needsReason
      mutations={[unseal]}
      onSubmit={({ reason }) => unseal.mutate({ id: letterId, reason })}
      onClose={onClose}
      result={
        unseal.data && (
          <dl aria-label="Unsealed fields" className="grid gap-2.5 text-12">
            {unseal.data.length === 0 && <p className="text-ink-3">Nothing was masked.</p>}
            {unseal.data.map(({ path, value }) => (
              <div key={path}>
                <dt className="mono text-ink-3">{path}</dt>
                <dd>
                  {value === undefined ? (
                    <span className="text-ink-3">There is no such field in the original.</span>
                  ) : (
                    <JsonView value={value} widthMax={60} />
                  )}
                </dd>
              </div>
            ))}
          </dl>
        )
      }
    >
      <p className="text-12 text-ink-2">
        Shows the original values. Your name, reason and the fields are recorded in the audit log
        first.
      </p>
    </FormDialog>
  );
}
