import { DiagnosisBanner } from "@/components/diagnosis-banner.tsx";
import { paths } from "@/lib/paths.ts";
import { messageOf } from "@/trpc/query-view.tsx";
import { useDiagnosis } from "@/trpc/use-diagnosis.ts";
import { ButtonLink } from "@/ui/button.tsx";
import { Note } from "@/ui/note.tsx";
import type { InstanceKey } from "../use-instance.ts";

/** Explains why the instance is in its current state, tracing the cause across machines. */
export function InstanceDiagnosis({ machineId, subject }: InstanceKey) {
  const { data, error } = useDiagnosis(subject, machineId);
  if (error) {
    return (
      <Note kind="warn" title="The diagnosis could not be loaded.">
        {messageOf(error)}
      </Note>
    );
  }
  const diagnosis = data?.instances.find((one) => one.machineId === machineId)?.diagnosis;
  // Reserve the banner's space so that the chart does not shift when the diagnosis loads.
  if (diagnosis === undefined)
    return <div className="h-[50px] flex-none rounded-3 border border-line bg-surface" />;
  return (
    <DiagnosisBanner
      diagnosis={diagnosis}
      machineId={machineId}
      action={<ButtonLink href={paths.subject(subject)}>All machines</ButtonLink>}
    />
  );
}
