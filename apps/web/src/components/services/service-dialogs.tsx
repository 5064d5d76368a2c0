import { useState } from "react";
import { FormDialog } from "@/components/form-dialog.tsx";
import { formatPlural } from "@/lib/format-number.ts";
import { fieldValueOf, instantOfField } from "@/lib/time-range.ts";
import { useTimeZone } from "@/lib/use-now.ts";
import { useTRPC } from "@/trpc/react.tsx";
import { useReadAgain } from "@/trpc/read-again.ts";
import { useMutation } from "@/trpc/use-mutation.ts";
import { TextField } from "@/ui/field.tsx";
import { ServiceStatus } from "./service-status.tsx";
import type { Service } from "./use-services.ts";

interface ServiceDialogProps {
  /** The current state, so that an open dialog shows what another operator has done meanwhile. */
  readonly service: Service;
  readonly onClose: () => void;
}

const HELD = {
  service: "New calls, retries and compensations of this service wait.",
  limit: "The calls of every step with this limit wait, in all machines.",
  relay: "This relay's deliveries wait, in their order.",
} as const;

export function PauseDialog({ service, onClose }: ServiceDialogProps) {
  const { project, target, name, kind, pause } = service;
  const zone = useTimeZone();
  const onSuccess = useFinish(onClose);
  const save = useMutation(useTRPC().services.pause.mutationOptions({ onSuccess }));
  const [end, setEnd] = useState(() => fieldValueOf(pause?.endsAt?.toISOString(), zone));
  const [isPartial, setPartial] = useState(false);
  const [showsError, setShowsError] = useState(false);
  const endsAt = instantOfField(end, zone);
  // A browser reports a date without a time as an empty field, which would make the pause indefinite.
  const isInvalid = isPartial || (end !== "" && endsAt === undefined);
  const submit = (reason: string): void => {
    setShowsError(isInvalid);
    if (!isInvalid) save.mutate({ project, name: target, reason, endsAt });
  };
  return (
    <FormDialog
      label={`Pause: ${name}`}
      onClose={onClose}
      mutations={[save]}
      needsReason
      isDangerous
      verb={pause ? "Replace pause" : "Pause"}
      onSubmit={({ reason }) => submit(reason)}
    >
      <CurrentStatus service={service} />
      <p>{HELD[kind]} Waiting uses no attempts and pages no one. Requests in flight finish.</p>
      <TextField
        type="datetime-local"
        label="Until"
        hint={`optional, in ${zone}`}
        error={showsError && isInvalid ? "Enter a date and a time, or clear the field." : undefined}
        value={end}
        onChange={({ target: field }) => {
          setEnd(field.value);
          setPartial(field.validity.badInput);
        }}
        onBlur={({ target: field }) => setPartial(field.validity.badInput)}
      />
    </FormDialog>
  );
}

export function ResumeDialog({ service, onClose }: ServiceDialogProps) {
  const { project, target, name } = service;
  const onSuccess = useFinish(onClose);
  const resume = useMutation(useTRPC().services.resume.mutationOptions({ onSuccess }));
  return (
    <FormDialog
      label={`Resume: ${name}`}
      onClose={onClose}
      mutations={[resume]}
      verb="Resume"
      isDisabled={service.pause === null}
      onSubmit={() => resume.mutate({ project, name: target })}
    >
      <CurrentStatus service={service} />
      <p>{service.pause === null ? "The pause has already ended." : resumeText(service)}</p>
    </FormDialog>
  );
}

function resumeText({ kind, waiting }: Service): string {
  if (kind === "relay")
    return `The relay continues in order, with ${formatPlural(waiting, "pending event")}.`;
  return `New calls start at once, and waiting calls gradually. It has ${formatPlural(waiting, "waiting call")}.`;
}

function CurrentStatus({ service }: { readonly service: Service }) {
  return (
    <div role="status" className="rounded-2 bg-surface-2 px-3 py-2 text-12">
      <ServiceStatus service={service} />
    </div>
  );
}

/** Returns a function that closes the dialog once the lists behind it show the change. */
function useFinish(onClose: () => void): () => Promise<void> {
  const trpc = useTRPC();
  const refresh = useReadAgain(trpc.services.pathFilter(), trpc.incidents.pathFilter());
  return () => refresh().then(onClose);
}
