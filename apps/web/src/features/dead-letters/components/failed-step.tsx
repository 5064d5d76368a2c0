import type { SagaModel } from "@sagascope/core/internal/sagas";
import { useQuery } from "@tanstack/react-query";
import { useRouter } from "next/navigation";
import { SagaDiagram } from "@/components/saga/saga-diagram.tsx";
import { focusOf, marksOfRun } from "@/components/saga/step-marks.ts";
import { useSagaRun } from "@/components/saga/use-saga-run.ts";
import { paths } from "@/lib/paths.ts";
import { QueryView } from "@/trpc/query-view.tsx";
import { type RouterOutputs, useTRPC } from "@/trpc/react.tsx";
import { JsonInline } from "@/ui/json-view.tsx";

type Letter = RouterOutputs["deadLetters"]["get"];

/** A saga's steps as they are now, with the step and item that a dead letter concerns. */
export function FailedStep({
  letter,
  saga,
}: {
  readonly letter: Letter;
  readonly saga: SagaModel;
}) {
  const { subject, sagaStep } = letter;
  const machineId = letter.machineId ?? letter.consumer;
  const router = useRouter();
  const query = useSagaRun(machineId, subject);
  // A resolved dead letter outlives its instance. A saga that has its subject then is another order.
  const hasOutlived = letter.resolvedAt !== null && letter.instance === undefined;
  const run = hasOutlived ? null : query.data;
  const details = useQuery(
    useTRPC().instances.sagaStep.queryOptions(
      { machineId, subject, step: sagaStep?.name ?? "", item: sagaStep?.item },
      { enabled: !hasOutlived && sagaStep?.item !== undefined },
    ),
  );
  // After a restart, the same index can be another item.
  const entries = (run && details.data?.entries) ?? [];
  const entry =
    entries.length === 1 ? entries[0] : entries.find((one) => one.deadLetterId === letter.id);
  return (
    <QueryView query={query} what="the saga" consequence="The dead letter is unaffected." rows={4}>
      {(current) => (
        <>
          <SagaDiagram
            steps={run?.declared ?? saga.steps}
            marks={run ? marksOfRun(run) : undefined}
            focus={sagaStep?.name ?? (run ? focusOf(run) : undefined)}
            selected={sagaStep?.name}
            mayBeCompact
            onSelect={(step) =>
              router.push(
                run ? paths.instance(machineId, subject, { step }) : paths.machine(machineId),
              )
            }
            className="min-h-0 flex-auto"
          />
          <div className="flex flex-none flex-wrap gap-x-2 border-t border-line px-3.5 py-1.5 text-12 text-ink-2">
            {sagaStep && (
              <span>
                Step <b className="font-strong text-ink">{sagaStep.name}</b>
                {sagaStep.item !== undefined && `, item ${sagaStep.item}`}
              </span>
            )}
            {entry?.input !== undefined && (
              <span className="line-clamp-2 min-w-0 wrap-anywhere *:whitespace-normal!">
                <JsonInline value={entry.input} />
              </span>
            )}
            <span className="ml-auto text-ink-3">
              {run ? "Statuses are current." : "The saga has not started, or has expired."}
              {current && !run && " A later saga uses the same subject."}
            </span>
          </div>
        </>
      )}
    </QueryView>
  );
}
