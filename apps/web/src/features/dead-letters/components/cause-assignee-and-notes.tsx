import { type FormEvent, useRef, useState } from "react";
import { flushSync } from "react-dom";
import { NoteForm, NoteList } from "@/components/operator-notes.tsx";
import { formatCount, formatPlural } from "@/lib/format-number.ts";
import { sentence } from "@/lib/sentence.ts";
import { messageOf, QueryView } from "@/trpc/query-view.tsx";
import { type RouterOutputs, useTRPC } from "@/trpc/react.tsx";
import { useReadAgain } from "@/trpc/read-again.ts";
import { useLiveQuery } from "@/trpc/use-live-query.ts";
import { useHasPermission } from "@/trpc/use-me.ts";
import { useMutation } from "@/trpc/use-mutation.ts";
import { Button } from "@/ui/button.tsx";
import { Glyph } from "@/ui/glyph.tsx";

type CauseDetails = RouterOutputs["deadLetters"]["care"];

const NAME_MAX = 200;

/** A cause's assignee and notes, editable in place. */
export function CauseAssigneeAndNotes({ cause }: { readonly cause: string }) {
  const trpc = useTRPC();
  // A live query, so that other operators' changes appear without a reload.
  const query = useLiveQuery(trpc.deadLetters.care.queryOptions({ cause }), { deadLetters: true });
  return (
    <section
      aria-label="Assignee and notes"
      className="max-h-72 flex-none overflow-y-auto border-t border-line px-3.5 py-2.5"
    >
      <QueryView query={query} what="notes" consequence="They are unaffected." rows={2}>
        {(care) => <CauseDetails key={cause} cause={cause} care={care} />}
      </QueryView>
    </section>
  );
}

function CauseDetails({ cause, care }: { readonly cause: string; readonly care: CauseDetails }) {
  const trpc = useTRPC();
  const onSuccess = useReadAgain(
    trpc.deadLetters.care.queryFilter(),
    trpc.deadLetters.causes.queryFilter(),
  );
  const mayEdit = useHasPermission("resolve");
  const assign = useMutation(trpc.deadLetters.assign.mutationOptions({ onSuccess }));
  const note = useMutation(trpc.deadLetters.note.mutationOptions({ onSuccess }));
  const error = assign.error ?? note.error;
  return (
    <>
      <p className="mb-1.5 text-12 text-ink-3">{describeSubjects(care)}</p>
      <div className="flex items-center gap-2 text-12">
        <Glyph name="user" size="sm" className="text-ink-3" />
        <Assignee
          assignee={care.assignee}
          mayChange={mayEdit}
          isPending={assign.isPending}
          onChange={(assignee) => assign.mutateAsync({ cause, assignee })}
        />
      </div>
      <NoteList notes={care.notes} className="mt-1.5" />
      {mayEdit && (
        <NoteForm
          label="Note about this cause"
          isPending={note.isPending}
          onAdd={(text) => note.mutateAsync({ cause, note: text })}
        />
      )}
      {error && (
        <p role="alert" className="mt-1 text-12 text-red">
          {sentence(messageOf(error))}.
        </p>
      )}
    </>
  );
}

function describeSubjects({ subjects, lettersLookedAt, isPart }: CauseDetails): string {
  if (lettersLookedAt === 0) return "No open dead letters with this cause.";
  return isPart
    ? `${formatPlural(subjects, "subject")} among its newest ${formatCount(lettersLookedAt)} open dead letters`
    : `${formatPlural(subjects, "subject")} in ${formatPlural(lettersLookedAt, "open dead letter")}`;
}

function Assignee(props: {
  readonly assignee: string | null;
  readonly mayChange: boolean;
  readonly isPending: boolean;
  readonly onChange: (assignee: string | undefined) => Promise<unknown>;
}) {
  const { assignee, mayChange, isPending, onChange } = props;
  const [draft, setDraft] = useState<string>();
  const opener = useRef<HTMLButtonElement>(null);
  const field = useRef<HTMLInputElement>(null);
  const close = () => {
    flushSync(() => setDraft(undefined));
    opener.current?.focus();
  };
  const submit = (event: FormEvent) => {
    event.preventDefault();
    void onChange(draft?.trim() || undefined).then(
      () => field.current && close(), // skipped if the field was closed in the meantime
      () => undefined, // the error is rendered below
    );
  };
  if (draft === undefined) {
    return (
      <>
        <span className={assignee ? "truncate" : "text-ink-3"}>{assignee ?? "Unassigned"}</span>
        {mayChange && (
          <button
            ref={opener}
            type="button"
            className="link ml-auto"
            onClick={() => setDraft(assignee ?? "")}
          >
            {assignee ? "Change assignee" : "Assign"}
          </button>
        )}
      </>
    );
  }
  return (
    <form onSubmit={submit} className="flex min-w-0 flex-1 gap-1.5">
      <input
        ref={field}
        // biome-ignore lint/a11y/noAutofocus: the user has just clicked to edit this field
        autoFocus
        aria-label="Assignee"
        value={draft}
        maxLength={NAME_MAX}
        placeholder="Unassigned"
        onChange={(event) => setDraft(event.target.value)}
        readOnly={isPending}
        onKeyDown={(event) => event.key === "Escape" && close()}
        className="h-6.5 min-w-0 flex-1 rounded-2 border border-line-control bg-surface px-2 text-12"
      />
      <Button size="sm" type="submit" disabled={isPending}>
        Save assignee
      </Button>
    </form>
  );
}
