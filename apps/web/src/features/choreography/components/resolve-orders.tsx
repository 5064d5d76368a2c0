import { useState } from "react";
import { FormDialog } from "@/components/form-dialog.tsx";
import { formatPlural } from "@/lib/format-number.ts";
import { useTRPC } from "@/trpc/react.tsx";
import { useReadAgain } from "@/trpc/read-again.ts";
import { useHasPermission } from "@/trpc/use-me.ts";
import { useMutation } from "@/trpc/use-mutation.ts";
import { Button } from "@/ui/button.tsx";

/** Resolves the `count` overtaken orders of the incident that `subject` belongs to. */
export function ResolveOrders(props: { readonly subject: string; readonly count: number }) {
  const trpc = useTRPC();
  // The dialog keeps the count that it opened with. The server refuses the request if the count has changed since.
  const [shown, setShown] = useState<typeof props>();
  const close = () => setShown(undefined);
  const mayResolve = useHasPermission("resolve");
  const refresh = useReadAgain(trpc.choreography.pathFilter());
  const resolve = useMutation(
    trpc.choreography.resolveOrders.mutationOptions({ onSuccess: () => refresh().then(close) }),
  );
  if (!mayResolve) return null;
  return (
    <div>
      <Button onClick={() => setShown(props)}>Resolve…</Button>
      {shown && (
        <FormDialog
          label={`Resolve ${formatPlural(shown.count, "order")}`}
          onClose={close}
          mutations={[resolve]}
          needsReason
          verb="Resolve"
          onSubmit={({ reason }) => resolve.mutate({ ...shown, reason })}
        >
          <p>Their incident ends, and they are no longer listed. No message is sent.</p>
        </FormDialog>
      )}
    </div>
  );
}
