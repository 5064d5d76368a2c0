import { ToneChip } from "@/ui/chip.tsx";
import { Time } from "@/ui/time.tsx";
import type { Service } from "./use-services.ts";

/** Whether a service is available; otherwise since when it has been failing, or who paused it and until when. */
export function ServiceStatus({ service }: { readonly service: Service }) {
  if (service.status === "available") return <span className="text-ink-2">Available</span>;
  if (service.status === "not-paused") return <span className="text-ink-2">Not paused</span>;
  const isPaused = service.status === "paused";
  return (
    <span className="flex flex-wrap items-center gap-x-2 gap-y-0.5">
      <ToneChip tone={isPaused ? "amber" : "red"}>{isPaused ? "Paused" : "Unavailable"}</ToneChip>
      <span className="min-w-0 wrap-anywhere text-ink-2">
        <StatusDetails service={service} />
      </span>
    </span>
  );
}

function StatusDetails({ service: { heldByLimit, pause, outage } }: { readonly service: Service }) {
  if (heldByLimit !== null) return <>with its limit {heldByLimit}</>;
  if (pause !== null)
    return (
      <>
        by {pause.pausedBy} until{" "}
        {pause.endsAt ? <Time at={pause.endsAt} show="clock" /> : "it is resumed"}:{" "}
        <q>{pause.reason}</q>
      </>
    );
  if (outage === null) return null;
  return (
    <>
      since <Time at={outage.since} show="clock" />
      {outage.nextAttemptAt && (
        <>
          , next attempt at <Time at={outage.nextAttemptAt} show="clock" />
        </>
      )}
    </>
  );
}
