import { ownerNameOf } from "@sagascope/core/internal/sagas";
import { shownCausesOf } from "@sagascope/core/internal/words";
import { useRef } from "react";
import { statedErrorsOf } from "@/components/diagnosis/cause-words.ts";
import { isRefusedStep } from "@/components/diagnosis/repair-choices.ts";
import { SagaDiagram } from "@/components/saga/saga-diagram.tsx";
import { marksOfRun } from "@/components/saga/step-marks.ts";
import { useSagaRun } from "@/components/saga/use-saga-run.ts";
import { useUrlParams } from "@/lib/use-url-params.ts";
import type { SagaRun } from "@/server/reads/sagas/saga-run.ts";
import { QueryView } from "@/trpc/query-view.tsx";
import { Card } from "@/ui/card.tsx";
import { type FoundDiagnosis, InstanceDiagnosis } from "../components/instance-diagnosis.tsx";
import { StepList } from "./step-list.tsx";

interface SagaViewProps extends FoundDiagnosis {
  /** Notices to show below the banner. */
  readonly children: React.ReactNode;
}

/** A saga as its author wrote it: its diagnosis, a diagram of the steps, and a list with their effects and times. */
export function SagaView(props: SagaViewProps) {
  const query = useSagaRun(props.machineId, props.subject);
  return (
    <QueryView
      query={query}
      what="its steps"
      consequence="The saga may still be running."
      rows={12}
    >
      {(run) => run && <Run {...props} run={run} />}
    </QueryView>
  );
}

function Run({ run, children, ...found }: SagaViewProps & { readonly run: SagaRun }) {
  const { machineId, subject } = found;
  const url = useUrlParams();
  const list = useRef<HTMLDivElement>(null);
  const linked = url.get("step");
  const open = linked && ownerNameOf({ steps: run.declared }, linked);
  const toggle = (step: string): void => url.set({ step: step === open ? undefined : step });
  const reveal = (step: string): void => {
    toggle(step);
    list.current?.querySelector<HTMLElement>(`[data-row="${CSS.escape(step)}"]`)?.focus();
  };
  return (
    <>
      <InstanceDiagnosis {...found} run={run} />
      {children}
      <Card label="Steps" className="flex flex-col overflow-hidden">
        <SagaDiagram
          steps={run.declared}
          marks={marksOfRun(run)}
          selected={open}
          mayBeCompact
          onSelect={reveal}
          className="border-line max-narrow:order-last max-narrow:border-t narrow:border-b"
        />
        <div ref={list}>
          <StepList
            instance={{ machineId, subject }}
            run={run}
            open={open}
            onToggle={toggle}
            refusedSteps={shownCausesOf(found.diagnosis).flatMap(({ problem }) =>
              isRefusedStep(problem) ? problem.step : [],
            )}
            statedErrors={shownCausesOf(found.diagnosis).flatMap(statedErrorsOf)}
          />
        </div>
      </Card>
    </>
  );
}
