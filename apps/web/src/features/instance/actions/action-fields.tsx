import { labelsOf, sagaModelOf } from "@sagascope/core/internal/sagas";
import { useQuery } from "@tanstack/react-query";
import { type ReactNode, type SelectHTMLAttributes, useId, useState } from "react";
import type { ActionForm } from "@/components/command/action-form.ts";
import type { ActionKind } from "@/components/command/actions.ts";
import { AnswerField } from "@/components/command/answer-field.tsx";
import { RepeatSteps } from "@/components/repeat-steps.tsx";
import { eventWords } from "@/lib/event-words.ts";
import { useTRPC } from "@/trpc/react.tsx";
import { TextArea, TextField } from "@/ui/field.tsx";
import { Note } from "@/ui/note.tsx";
import {
  type Call,
  callNameOf,
  callStateOf,
  hasUnstorableResult,
  type Moment,
  pivotOf,
  waitsForLimit,
} from "../instance.ts";
import { hasFailedCompensation, openCalls, resumableFailures } from "./action-kinds.ts";
import { eventChoices } from "./event-choices.ts";
import { EventHelp } from "./event-help.tsx";

interface FieldsProps {
  readonly moment: Moment;
  readonly form: ActionForm;
  readonly onChange: (change: Partial<ActionForm>) => void;
  /** Validation messages by field. */
  readonly errors: Partial<Record<keyof ActionForm, string>>;
}

export function ActionFields({ kind, ...props }: FieldsProps & { readonly kind: ActionKind }) {
  switch (kind) {
    case "send":
      return <SendFields {...props} />;
    case "resume":
      return <ResumeFields {...props} />;
    case "skip":
      return <SkipFields {...props} />;
    case "record":
      return (
        <TextField
          label="Ledger entry"
          hint="its key, or its step: charge, pay[2]"
          spellCheck={false}
          value={props.form.entry}
          onChange={(event) => props.onChange({ entry: event.target.value })}
        />
      );
    case "retry":
    case "undo":
      return null;
    case "compensate":
      return <CancelFields {...props} />;
    case "cancel":
      return <TerminateFields {...props} />;
    case "restart":
      return (
        <RepeatSteps
          machineId={props.moment.instance.machineId}
          subject={props.moment.instance.subject}
          value={props.form.repeat}
          onChange={(repeat) => props.onChange({ repeat })}
        />
      );
    case "rewind":
      return <RewindFields {...props} />;
    case "migrate":
      return <MigrateFields {...props} />;
  }
}

function SendFields({ moment, form, onChange, errors }: FieldsProps) {
  const { now, elsewhere, any } = eventChoices(moment);
  const known = [...now, ...elsewhere];
  // The typed text has its own state, so that it stays in the text field even while it matches the name of a listed
  // event.
  const [typed, setTyped] = useState(known.includes(form.event) ? "" : form.event);
  return (
    <>
      {known.length > 0 && (
        <SelectField
          label="Event"
          value={typed === "" && known.includes(form.event) ? form.event : ""}
          onChange={(event) => {
            setTyped("");
            onChange({ event: event.target.value });
          }}
        >
          <option value="">Choose an event</option>
          {now.length > 0 && (
            <optgroup label="Accepted in this state">
              {now.map((event) => (
                <option key={event}>{event}</option>
              ))}
            </optgroup>
          )}
          {elsewhere.length > 0 && (
            <optgroup label="Not accepted in this state">
              {elsewhere.map((event) => (
                <option key={event}>{event}</option>
              ))}
            </optgroup>
          )}
        </SelectField>
      )}
      {any && (
        <TextField
          label={known.length > 0 ? "Or another event" : "Event"}
          hint="the chart accepts wildcard events"
          value={typed}
          onChange={(event) => {
            setTyped(event.target.value);
            onChange({ event: event.target.value });
          }}
        />
      )}
      {known.length === 0 && !any && (
        <Note kind="info" title="The chart accepts no external events." />
      )}
      <TextArea
        label="Payload"
        hint="JSON, optional"
        spellCheck={false}
        className="[&>textarea]:h-28 [&>textarea]:font-mono [&>textarea]:text-12"
        value={form.payload}
        error={errors.payload}
        onChange={(event) => onChange({ payload: event.target.value })}
      />
      {form.event !== "" && (
        <EventHelp
          machineId={moment.instance.machineId}
          event={form.event}
          onFill={(payload) => onChange({ payload })}
        />
      )}
    </>
  );
}

function ResumeFields({ moment, form, onChange }: FieldsProps) {
  const failures = resumableFailures(moment.instance);
  if (failures.length === 0) {
    return (
      <Note kind="info" title="Nothing in this instance is waiting to be resumed.">
        If it has a child saga that has stopped, a resume acts on that one.
      </Note>
    );
  }
  return (
    <SelectField
      label="Failure to retry"
      value={form.failure}
      onChange={(event) => onChange({ failure: event.target.value })}
    >
      <option value="">The only failure</option>
      {failures.map(({ value, words }) => (
        <option key={value} value={value}>
          {words}
        </option>
      ))}
    </SelectField>
  );
}

function SkipFields({ moment, form, onChange, errors }: FieldsProps) {
  const answerField = (
    <AnswerField value={form.answer} onChange={(answer) => onChange({ answer })} />
  );
  if (hasFailedCompensation(moment)) {
    return (
      <>
        <Note kind="warn" title="Skipping undoes nothing.">
          Settle the step in its service yourself, and say what became of it. A restart needs that
          answer. To retry instead, choose Resume.
        </Note>
        {answerField}
      </>
    );
  }
  const calls = openCalls(moment.instance);
  if (calls.length === 0) return <Note kind="info" title="No service call is pending." />;
  return (
    <>
      <SelectField
        label="Call"
        value={form.call}
        onChange={(event) => onChange({ call: event.target.value })}
      >
        {calls.length > 1 && <option value="">Choose a call</option>}
        {calls.map((call) => (
          <option key={call.id} value={calls.length > 1 ? call.ref : ""}>
            {callNameOf(call)}, {callStatusText(call, moment.instance.readAt)}
          </option>
        ))}
      </SelectField>
      <TextArea
        label="Result"
        hint="JSON; null if left empty"
        spellCheck={false}
        className="[&>textarea]:font-mono [&>textarea]:text-12"
        value={form.output}
        error={errors.output}
        onChange={(event) => onChange({ output: event.target.value })}
      />
      {moment.instance.phase === "compensating" && sagaModelOf(moment.chart) && answerField}
    </>
  );
}

function callStatusText(call: Call, now: Date): string {
  if (hasUnstorableResult(call)) return "succeeded";
  if (call.status === "dead") return "failed";
  if (call.child !== undefined) return "waiting for its child saga";
  if (call.pending) return "pending at its provider";
  if (waitsForLimit(call, now)) return "waiting for a limit";
  return callStateOf(call, now) === "running" ? "in flight" : "waiting for its next attempt";
}

function CancelFields({ moment, form, onChange }: FieldsProps) {
  const pivot = pivotOf(moment);
  if (pivot === undefined) return null;
  if (pivot.position === "passed") {
    return (
      <Note kind="warn" title="It is too late to cancel.">
        The saga has passed {pivot.name}, its point of no return, so it only goes forward.
      </Note>
    );
  }
  return (
    <>
      <Note kind="warn" title={`${pivot.name} is the point of no return.`}>
        If it succeeds, the cancellation is too late. While its outcome is unknown, the saga does
        not compensate by itself.
      </Note>
      {pivot.position === "paused" && (
        <label className="flex items-start gap-2">
          <input
            type="checkbox"
            className="mt-1"
            checked={form.abandonPivot}
            onChange={({ target }) =>
              onChange({
                abandonPivot: target.checked,
                answer: target.checked && !pivot.isChild ? "no-effect" : undefined,
              })
            }
          />
          <span>
            I have checked that <span className="mono">{pivot.name}</span> had no effect{" "}
            <span className="block text-12 text-ink-2">
              Compensates the earlier steps now. If it did take effect, that effect stays.
            </span>
          </span>
        </label>
      )}
    </>
  );
}

function TerminateFields({ moment }: FieldsProps) {
  const { calls, timers } = moment.instance;
  const open = calls.filter(({ status }) => status === "pending").length;
  return (
    <p className="text-12 text-ink-2">
      {open === 0 && timers.length === 0
        ? "No service calls or timers are running."
        : `${open} open ${open === 1 ? "call" : "calls"} and ${timers.length} ${timers.length === 1 ? "timer" : "timers"} will be cancelled.${open > 0 ? " A running call may still take effect." : ""}`}
    </p>
  );
}

function RewindFields({ moment, form, onChange }: FieldsProps) {
  const labels = labelsOf(moment.chart);
  const earlier = moment.steps.filter(({ revision }) => revision < moment.instance.revision);
  if (earlier.length === 0) return <Note kind="info" title="There is no earlier revision." />;
  return (
    <SelectField
      label="Rewind to after"
      value={form.revision}
      onChange={(event) => onChange({ revision: event.target.value })}
    >
      <option value="">Choose a revision</option>
      {earlier.toReversed().map(({ revision, event, states }) => (
        <option key={revision} value={revision}>
          revision {revision}, {eventWords(labels.event(event))} to{" "}
          {states.map(labels.state).join(" and ")}
        </option>
      ))}
    </SelectField>
  );
}

function MigrateFields({ moment, form, onChange }: FieldsProps) {
  const trpc = useTRPC();
  const { machineId, chartId, states } = moment.instance;
  const versions = useQuery(trpc.instances.versions.queryOptions({ machineId }));
  const others = versions.data?.rows.filter((version) => version.chartId !== chartId) ?? [];
  if (versions.isError) return <Note kind="bad" title="The versions could not be loaded." />;
  if (versions.data && others.length === 0) {
    return <Note kind="info" title="No other version of this chart is registered." />;
  }
  return (
    <>
      <SelectField
        label="To version"
        value={form.version}
        onChange={(event) => onChange({ version: event.target.value })}
      >
        <option value="">current version</option>
        {others.map(({ chartId: id, version, isCurrent }) => (
          <option key={id} value={version}>
            {version}
            {isCurrent ? ", current" : ""}
          </option>
        ))}
      </SelectField>
      {states.map((path) => (
        <TextField
          key={path}
          label={<>New state for {path}</>}
          hint="if it was renamed"
          placeholder={path}
          value={form.states[path] ?? ""}
          onChange={(event) => onChange({ states: { ...form.states, [path]: event.target.value } })}
        />
      ))}
    </>
  );
}

function SelectField({
  label,
  children,
  ...rest
}: { readonly label: ReactNode } & SelectHTMLAttributes<HTMLSelectElement>) {
  const id = useId();
  return (
    <div>
      <label htmlFor={id} className="mb-1 block text-12 font-strong">
        {label}
      </label>
      <select
        id={id}
        className="h-7.5 w-full rounded-2 border border-line-control bg-surface px-[9px]"
        {...rest}
      >
        {children}
      </select>
    </div>
  );
}
