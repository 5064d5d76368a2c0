import type { ModelStep } from "@sagascope/core/internal/sagas";
import { keepPreviousData } from "@tanstack/react-query";
import { useState } from "react";
import { RecordLink } from "@/components/saga/record-link.tsx";
import { declarationText } from "@/components/saga/step-styles.ts";
import { errorText } from "@/lib/error-text.ts";
import { formatCount, formatPlural } from "@/lib/format-number.ts";
import { paths } from "@/lib/paths.ts";
import type { StepDetails as Details } from "@/server/reads/sagas/get-saga-step.ts";
import type { SagaRun, StepRun } from "@/server/reads/sagas/saga-run.ts";
import { QueryView } from "@/trpc/query-view.tsx";
import { useTRPC } from "@/trpc/react.tsx";
import { useLiveQuery } from "@/trpc/use-live-query.ts";
import { Button } from "@/ui/button.tsx";
import { Label } from "@/ui/card.tsx";
import { IdText } from "@/ui/id-text.tsx";
import { JsonInline, JsonView } from "@/ui/json-view.tsx";
import { Link } from "@/ui/link.tsx";
import { Time } from "@/ui/time.tsx";
import { RelatedLink } from "../components/related-link.tsx";
import type { InstanceKey } from "../use-instance.ts";
import { EffectChip } from "./effect-chip.tsx";
import { timingText } from "./time-bar.tsx";

const PAGE_SIZE = 10;

interface StepDetailsProps extends InstanceKey {
  readonly run: SagaRun;
  readonly step: StepRun;
  readonly declared: ModelStep | undefined;
}

/** An open row of the step list: the step's keys or items with their errors, and its input and result. */
export function StepDetails({ machineId, subject, run, step, declared }: StepDetailsProps) {
  const [skip, setSkip] = useState(0);
  const query = useLiveQuery(
    useTRPC().instances.sagaStep.queryOptions(
      { machineId, subject, step: step.name, skip, limit: PAGE_SIZE },
      { placeholderData: keepPreviousData },
    ),
    { instances: [`${machineId}/${subject}`], deadLetters: true },
    { intervalMs: 1_000, pollWhile: () => run.isActive },
  );
  const timing = timingText(step);
  return (
    <section
      aria-label={`Details of ${step.name}`}
      className="grid grid-cols-1 gap-2.5 border-t border-line bg-bg py-3 pr-3.5 pl-8 text-12 wrap-anywhere max-narrow:px-2.5"
    >
      <p className="text-ink-2">
        {declared && declarationText(declared, run.declared)} {timing && `Time: ${timing}.`}
      </p>
      <QueryView query={query} what="the step" consequence="The saga is unaffected." rows={3}>
        {(details) =>
          details && (
            <>
              {details.entries.map((entry) => (
                <Entry
                  key={entry.key ?? ""}
                  saga={{ machineId, subject }}
                  entry={entry}
                  isNotification={entry.step !== step.name}
                  isAbandoned={run.isAbandoned}
                />
              ))}
              {details.entryCount > PAGE_SIZE && (
                <Pager skip={skip} count={details.entryCount} onChange={setSkip} />
              )}
              <Values
                {...details}
                inputLabel={declared?.kind === "request" ? "Command data" : "Saga input"}
              />
            </>
          )
        }
      </QueryView>
    </section>
  );
}

function Entry(props: {
  readonly saga: InstanceKey;
  readonly entry: Details["entries"][number];
  readonly isNotification: boolean;
  readonly isAbandoned: boolean;
}) {
  const { item, key, effect, errors, error, compensation, deadLetterId, isSuperseded } =
    props.entry;
  const { recorded, isRecordable } = props.entry;
  return (
    <div className="grid grid-cols-1 gap-1.5 rounded-2 border border-line bg-surface px-2.5 py-2">
      <div className="flex flex-wrap items-center gap-x-2.5 gap-y-1">
        {item !== undefined && <b className="font-strong">Item {item}</b>}
        {props.isNotification && <b className="font-strong">Notification</b>}
        <EffectChip effect={effect} isAbandoned={props.isAbandoned} />
        {key !== undefined && (
          <span className="text-ink-3">
            {props.entry.isMissed ? "Missed event" : isSuperseded ? "Earlier key" : "Key"}{" "}
            <IdText id={key} lengthMax={80} className="ml-1 text-ink-2" />
          </span>
        )}
        {isRecordable && <RecordLink {...props.saga} entry={props.entry} />}
        {deadLetterId !== undefined && (
          <Link href={paths.deadLetter(deadLetterId)} className="link ml-auto">
            Open dead letter
          </Link>
        )}
      </div>
      {recorded && (
        <p>
          <span className="text-ink-3">
            Recorded as undone by {recorded.by}, <Time at={new Date(recorded.at)} />:
          </span>{" "}
          {recorded.reason}
        </p>
      )}
      {props.entry.childSaga !== undefined && (
        <RelatedLink label="Child saga" to={props.entry.childSaga} />
      )}
      {errors.map((one) => (
        <div key={`${one.attempt} ${one.at?.getTime()}`}>
          <span className="text-ink-3">
            Attempt {one.attempt} {one.at && <Time at={one.at} show="ms" className="mx-1" />}
          </span>{" "}
          <span className="mono text-red">{errorText(one)}</span>
          {one.fields && (
            <span className="ml-2 *:whitespace-normal!">
              <JsonInline value={one.fields} />
            </span>
          )}
          {one.causes && (
            <p className="text-ink-2">Caused by {one.causes.map(errorText).join("; ")}</p>
          )}
        </div>
      ))}
      {error && !errors.some(({ message }) => message === error.message) && (
        <p className="mono text-red">{errorText(error)}</p>
      )}
      {compensation?.error && (
        <p>
          <span className="text-ink-3">
            Compensation, {formatPlural(compensation.attempts, "attempt")}
          </span>{" "}
          <span className="mono text-red">{errorText(compensation.error)}</span>
        </p>
      )}
      <Values {...props.entry} inputLabel="Input" />
    </div>
  );
}

function Values(props: Pick<Details, "input" | "result"> & { readonly inputLabel: string }) {
  const values = [
    [props.inputLabel, props.input],
    ["Result", props.result],
  ] as const;
  return (
    <div className="grid grid-cols-1 gap-x-5 gap-y-2 empty:hidden narrow:grid-cols-2">
      {values.map(
        ([label, value]) =>
          value !== undefined && (
            <div key={label}>
              <Label>{label}</Label>
              <JsonView value={value} className="max-h-56 overflow-y-auto" />
            </div>
          ),
      )}
    </div>
  );
}

function Pager(props: {
  readonly skip: number;
  readonly count: number;
  readonly onChange: (skip: number) => void;
}) {
  const { skip, count, onChange } = props;
  const end = Math.min(count, skip + PAGE_SIZE);
  return (
    <div className="flex flex-wrap items-center gap-2 text-ink-2">
      <Button size="sm" disabled={skip === 0} onClick={() => onChange(skip - PAGE_SIZE)}>
        Previous
      </Button>
      <Button size="sm" disabled={end === count} onClick={() => onChange(end)}>
        Next
      </Button>
      {formatCount(skip + 1)} to {formatCount(end)} of {formatCount(count)}, problems first
    </div>
  );
}
