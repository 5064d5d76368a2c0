import type { Diagnosis } from "@sagascope/core/internal";
import { noteIdsOf } from "@sagascope/core/internal/words";
import { useMemo } from "react";
import { DiagnosisPanel } from "@/components/diagnosis/diagnosis-panel.tsx";
import type { SagaRun } from "@/server/reads/sagas/saga-run.ts";
import { messageOf } from "@/trpc/query-view.tsx";
import { useDiagnosis } from "@/trpc/use-diagnosis.ts";
import { Note } from "@/ui/note.tsx";
import type { InstanceKey } from "../use-instance.ts";

export interface DiagnosisScope extends InstanceKey {
  /** Whether to explain the whole subject instead of only this instance. */
  readonly diagnosesSubject?: boolean | undefined;
}

export interface FoundDiagnosis extends InstanceKey {
  readonly diagnosis: Diagnosis | undefined;
  readonly error: unknown;
  /** The subject's dead letters that hold nothing up. */
  readonly noteIds?: readonly string[];
}

export function useInstanceDiagnosis(scope: DiagnosisScope): FoundDiagnosis {
  const { machineId, subject, diagnosesSubject } = scope;
  const { data, error } = useDiagnosis(scope, {
    instances: [`${machineId}/${subject}`],
    deadLetters: true,
  });
  const own = data?.instances.find((one) => one.machineId === machineId);
  const noteIds = useMemo(() => noteIdsOf(data?.diagnosis), [data]);
  return {
    machineId,
    subject,
    error,
    noteIds,
    diagnosis: (diagnosesSubject ? data : own)?.diagnosis,
  };
}

/** Explains why the instance is in its current state, tracing the cause across machines. */
export function InstanceDiagnosis({
  machineId,
  diagnosis,
  error,
  run,
  isBrief,
}: FoundDiagnosis & { readonly run?: SagaRun; readonly isBrief?: boolean }) {
  // Reserve the banner's space so that the chart does not shift when the diagnosis loads.
  if (diagnosis === undefined && !error)
    return <div className="h-[50px] flex-none rounded-3 border border-line bg-surface" />;
  // A failed refresh leaves the panel in place, because its form may hold a reason.
  return (
    <>
      {Boolean(error) && (
        <Note kind="warn" title="The diagnosis could not be loaded.">
          {messageOf(error)}
        </Note>
      )}
      {diagnosis && (
        <DiagnosisPanel diagnosis={diagnosis} machineId={machineId} run={run} isBrief={isBrief} />
      )}
    </>
  );
}
