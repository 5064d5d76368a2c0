import { describeMask, findMasks } from "@sagascope/core/internal/masks";
import { useRouter } from "next/navigation";
import { type FormEvent, type ReactNode, useState } from "react";
import { readJson } from "@/components/command/action-form.ts";
import { paths } from "@/lib/paths.ts";
import { MutationErrorNote } from "@/trpc/mutation-error-note.tsx";
import { type RouterOutputs, useTRPC } from "@/trpc/react.tsx";
import { useMutation } from "@/trpc/use-mutation.ts";
import { Button, ButtonLink } from "@/ui/button.tsx";
import { TextArea, TextField } from "@/ui/field.tsx";
import { Note } from "@/ui/note.tsx";
import { ReasonField } from "@/ui/reason-field.tsx";
import { SchemaFields } from "@/ui/schema-fields.tsx";
import { Td } from "@/ui/table.tsx";

/** One way to start an instance of a machine: with an event, with an input, or with neither. */
export type Start = RouterOutputs["machines"]["starts"][number];

/** The form for a new instance's subject, data and reason. Opens the instance once a worker has created it. */
export function StartForm(props: {
  readonly machineId: string;
  readonly start: Start;
  /** The controls for selecting the machine and how to start it. */
  readonly choices: ReactNode;
  readonly onClose: () => void;
}) {
  const { machineId, start } = props;
  const { takes, event } = start;
  const trpc = useTRPC();
  const router = useRouter();
  const [subject, setSubject] = useState("");
  const [reason, setReason] = useState("");
  const [edited, setEdited] = useState<{ readonly of: Start; readonly text: string }>();
  const data =
    edited?.of === start ? edited.text : JSON.stringify(start.example.value ?? {}, undefined, 2);
  const mutation = useMutation(
    trpc.operations.start.mutationOptions({
      onSuccess: ({ outcome }, order) => {
        if (outcome === "started") router.push(paths.instance(order.machineId, order.subject));
      },
    }),
  );
  const order = { machineId, subject: subject.trim(), takes, event, data };
  // Show a response only while the form still matches the request that produced it.
  const isAnswered = Object.entries(order).every(
    ([name, value]) => mutation.variables?.[name as keyof typeof order] === value,
  );
  const answer = isAnswered ? mutation.data : undefined;
  const errorOf = (field: string) =>
    answer?.outcome === "invalid" && answer.field === field ? `${answer.problem}.` : undefined;
  const json = readJson(data);
  const [mask] = json.kind === "json" ? findMasks(json.value, "data") : [];
  const isBusy = mutation.isPending || answer?.outcome === "started";
  const submit = (submitted: FormEvent) => {
    submitted.preventDefault();
    mutation.mutate({ ...order, reason });
  };
  return (
    <form
      onSubmit={submit}
      data-sent={(answer && answer.outcome !== "invalid") || undefined}
      className="flex min-h-0 flex-col"
    >
      <div className="flex min-h-0 flex-col gap-3 overflow-y-auto px-5 py-3.5">
        {props.choices}
        <TextField
          label="Subject"
          hint="identifies the instance, such as an order number"
          placeholder={`${machineId}-1`}
          autoFocus
          value={subject}
          error={errorOf("subject")}
          onChange={(change) => setSubject(change.target.value)}
        />
        {takes !== "nothing" && (
          <>
            <TextArea
              label={takes === "input" ? "Input" : `Data of ${event}`}
              hint={start.data ? "JSON, prefilled from the schema" : "JSON; no schema is declared"}
              spellCheck={false}
              className="[&>textarea]:h-36 [&>textarea]:resize-y [&>textarea]:font-mono [&>textarea]:text-12"
              value={data}
              error={errorOf("data")}
              onChange={(change) => setEdited({ of: start, text: change.target.value })}
            />
            {mask && !errorOf("data") && <Note kind="warn" title={`${describeMask(mask)}.`} />}
            <SchemaHelp start={start} isEdited={edited?.of === start} />
          </>
        )}
        <ReasonField value={reason} onChange={setReason} />
      </div>
      <div className="flex flex-none flex-col gap-3 border-t border-line px-5 py-3">
        {mutation.isError && isAnswered && (
          <MutationErrorNote error={mutation.error} title="The instance was not started." />
        )}
        {answer?.outcome === "dead-letter" && (
          <Note
            kind="bad"
            title="The start failed and became a dead letter."
            action={<OpenLink href={paths.deadLetter(answer.letterId)} />}
          />
        )}
        {answer?.outcome === "pending" && (
          <Note
            kind="warn"
            title="The start is stored."
            action={<OpenLink href={paths.instance(machineId, order.subject)} />}
          >
            No worker has processed it yet. Do not start it again.
          </Note>
        )}
        <div className="flex flex-wrap items-center justify-end gap-2">
          <span className="mr-auto text-12 text-ink-2">Its steps call your real services.</span>
          <Button onClick={props.onClose}>Close</Button>
          <Button
            kind="solid"
            type="submit"
            disabled={!order.subject || !reason.trim() || isBusy || answer?.outcome === "pending"}
          >
            {isBusy ? "Starting…" : "Start"}
          </Button>
        </div>
      </div>
    </form>
  );
}

function OpenLink({ href }: { readonly href: string }) {
  return (
    <ButtonLink href={href} size="sm">
      Open
    </ButtonLink>
  );
}

function SchemaHelp(props: { readonly start: Start; readonly isEdited: boolean }) {
  const { data, example } = props.start;
  return (
    <>
      {example.problem !== undefined && !props.isEdited && (
        <Note kind="warn" title="No valid example could be generated.">
          {example.problem}.
        </Note>
      )}
      {data && data.fields.length > 0 && (
        <details className="text-12">
          <summary className="cursor-pointer text-ink-2">Fields in the schema</summary>
          {data.description && <p className="pt-1 text-ink-2">{data.description}</p>}
          <SchemaFields
            fields={data.fields}
            renderMeaning={({ meaning }) => (
              <Td className="whitespace-normal! text-ink-2">{meaning}</Td>
            )}
          />
          {data.isCut && <p className="pt-1 text-ink-3">Only the first fields are shown.</p>}
        </details>
      )}
    </>
  );
}
