import { FormDialog } from "@/components/form-dialog.tsx";
import { formatPlural } from "@/lib/format-number.ts";
import { useTRPC } from "@/trpc/react.tsx";
import { useReadAgain } from "@/trpc/read-again.ts";
import { useMutation } from "@/trpc/use-mutation.ts";
import { type Worker, workerName } from "../pipes.ts";
import { Prediction } from "./prediction.tsx";

/** Releases a dead worker's leases so that other workers take over immediately. */
export function ReleaseLeasesDialog(props: {
  readonly worker: Worker;
  readonly onClose: () => void;
}) {
  const { worker, onClose } = props;
  const trpc = useTRPC();
  const refresh = useReadAgain(trpc.pipes.pathFilter());
  const dryRun = useMutation(trpc.pipes.handBack.mutationOptions());
  const real = useMutation(
    trpc.pipes.handBack.mutationOptions({ onSuccess: () => refresh().then(onClose) }),
  );
  const held = dryRun.data;
  const isNothing = held && held.shards + held.deliveries + held.calls === 0;
  return (
    <FormDialog
      label={`Release leases of ${workerName(worker.id)}`}
      onClose={onClose}
      mutations={[dryRun, real]}
      isDisabled={!held}
      secondary={{
        verb: "Dry run",
        onClick: () => dryRun.mutate({ workerId: worker.id, dryRun: true }),
      }}
      needsReason
      isDangerous
      verb="Release leases"
      onSubmit={({ reason }) => real.mutate({ workerId: worker.id, dryRun: false, reason })}
    >
      <Prediction>
        {held &&
          (isNothing ? (
            "Would do nothing: the worker holds no leases."
          ) : (
            <>
              Would release {formatPlural(held.shards, "shard")},{" "}
              {formatPlural(held.deliveries, "delivery", "deliveries")} and{" "}
              {formatPlural(held.calls, "service call")}. A call that is in flight may run again. If
              the worker is only slow, it commits nothing.
            </>
          ))}
      </Prediction>
    </FormDialog>
  );
}
