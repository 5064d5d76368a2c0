import { useRouter } from "next/navigation";
import type { ReactNode } from "react";
import { SagaDiagram } from "@/components/saga/saga-diagram.tsx";
import { marksOfRun } from "@/components/saga/step-marks.ts";
import { useSagaRun } from "@/components/saga/use-saga-run.ts";
import { cx } from "@/lib/cx.ts";
import { formatDuration } from "@/lib/format-duration.ts";
import { paths } from "@/lib/paths.ts";
import { versionSuffix } from "@/lib/version-words.ts";
import type { SagaRun } from "@/server/reads/sagas/saga-run.ts";
import { QueryView } from "@/trpc/query-view.tsx";
import { ButtonLink } from "@/ui/button.tsx";
import { Card, CardHeader } from "@/ui/card.tsx";
import { PageTitle } from "@/ui/page-title.tsx";
import { ScrollArea } from "@/ui/scroll-area.tsx";
import { Table, TableHead, Td, Th } from "@/ui/table.tsx";
import { compareRuns } from "../compare-runs.ts";
import type { ComparedInstance } from "../compare-slots.ts";
import { ContextCard } from "./context-card.tsx";

type Instance = ComparedInstance["instance"];

interface Side {
  readonly instance: Instance;
  readonly run: SagaRun;
}

interface SagaPairProps {
  readonly one: Instance;
  readonly other: Instance;
  /** Whether a context field is the saga's own bookkeeping. */
  readonly isGeneratedField: (path: string) => boolean;
  readonly actions: ReactNode;
}

/** Two sagas side by side, by their declared steps. */
export function SagaPair({ one, other, isGeneratedField, actions }: SagaPairProps) {
  const left = useSagaRun(one.machineId, one.subject);
  const right = useSagaRun(other.machineId, other.subject);
  const sides =
    left.data &&
    right.data &&
    ([
      { instance: one, run: left.data },
      { instance: other, run: right.data },
    ] as const);
  const compared = sides && compareRuns(sides[0].run, sides[1].run);
  const divergence = compared?.divergence;
  const summary = divergence ? `their paths diverge at ${divergence}` : "both took the same path";
  return (
    <>
      <PageTitle
        title={`${one.subject} and ${other.subject}`}
        mono
        sub={compared ? summary : undefined}
        actions={actions}
      />
      <QueryView
        query={left.data === undefined || left.isError ? left : right}
        what="their steps"
        consequence="The sagas may still be running."
        rows={12}
      >
        {() =>
          sides &&
          compared && (
            <>
              <div className="grid flex-none gap-3.5 drawer:min-h-0 drawer:flex-1 drawer:grid-cols-2 drawer:grid-rows-[minmax(0,1fr)]">
                <SideDiagram {...sides[0]} divergence={divergence} />
                <SideDiagram {...sides[1]} divergence={divergence} />
              </div>
              <div className="grid min-h-60 flex-none gap-3.5 drawer:flex-1 drawer:grid-cols-2 drawer:grid-rows-[minmax(0,1fr)]">
                <StepsCard sides={sides} {...compared} />
                <ContextCard
                  first={{ instance: one, revision: undefined }}
                  second={{ instance: other, revision: undefined }}
                  omits={isGeneratedField}
                />
              </div>
            </>
          )
        }
      </QueryView>
    </>
  );
}

function SideDiagram(props: Side & { readonly divergence: string | undefined }) {
  const { instance, run, divergence } = props;
  const { machineId, subject, version } = instance;
  const router = useRouter();
  return (
    <Card label={subject} className="flex min-h-60 min-w-0 flex-col overflow-hidden">
      <CardHeader
        title={<span className="mono">{subject}</span>}
        sub={`${machineId}${versionSuffix(version)}`}
      >
        <ButtonLink kind="ghost" size="sm" after="arrow" href={paths.instance(machineId, subject)}>
          Open
        </ButtonLink>
      </CardHeader>
      <SagaDiagram
        steps={run.declared}
        marks={marksOfRun(run)}
        focus={divergence}
        selected={divergence}
        onSelect={(step) => router.push(paths.instance(machineId, subject, { step }))}
        className="min-h-0 flex-1 py-3"
      />
    </Card>
  );
}

function StepsCard(props: ReturnType<typeof compareRuns> & { readonly sides: readonly Side[] }) {
  const { sides, pairs, divergence } = props;
  const marks = sides.map(({ run }) => marksOfRun(run));
  return (
    <Card label="Steps" className="flex min-h-0 flex-col overflow-hidden max-drawer:max-h-100">
      <CardHeader title="Steps" sub="different outcomes are in bold" />
      <ScrollArea className="min-h-0 flex-1 overflow-auto">
        <Table caption="Steps of both">
          <TableHead>
            <Th>Step</Th>
            <Th>{sides[0]?.instance.subject}</Th>
            <Th>{sides[1]?.instance.subject}</Th>
          </TableHead>
          <tbody>
            {pairs.map(({ name, sides: steps, differs }) => (
              <tr
                key={name}
                className={cx(
                  "border-t border-line align-top",
                  name === divergence && "border-t-2 border-t-amber",
                )}
              >
                <Td className="py-1.5">
                  <span className="mono max-narrow:inline-block max-narrow:w-32 max-narrow:whitespace-normal max-narrow:wrap-anywhere">
                    {name}
                  </span>
                  {name === divergence && (
                    <span className="ml-1.5 text-11 text-amber">diverges</span>
                  )}
                </Td>
                {([0, 1] as const).map((side) => {
                  const { durationMs, error, compensation } = steps[side] ?? {};
                  const problem = compensation?.error ?? error;
                  return (
                    <Td key={side} className="w-1/2 max-w-0 py-1.5" title={problem}>
                      <span className="line-clamp-4 whitespace-normal wrap-anywhere">
                        <span className={differs ? "font-strong" : undefined}>
                          {marks[side]?.get(name)?.label ?? "no such step"}
                        </span>{" "}
                        <span className="text-11 text-ink-3">
                          {marks[side]?.get(name)?.round?.concat(", ")}
                          {problem ?? (durationMs !== undefined && formatDuration(durationMs))}
                        </span>
                      </span>
                    </Td>
                  );
                })}
              </tr>
            ))}
          </tbody>
        </Table>
      </ScrollArea>
    </Card>
  );
}
