import type { OperatorNote } from "@sagascope/core/internal";
import { type FormEvent, useState } from "react";
import { useHydrated } from "@/lib/use-hydrated.ts";
import { Button } from "@/ui/button.tsx";
import { Glyph } from "@/ui/glyph.tsx";
import { Time } from "@/ui/time.tsx";

const NOTE_MAX = 4_000;

/** One note, with its author and time. */
export function NoteLine({ note: { at, author, note } }: { readonly note: OperatorNote }) {
  return (
    <div className="flex items-start gap-2 py-0.5 text-12">
      <Glyph name="note" size="sm" className="mt-0.5 text-ink-3" />
      <span className="min-w-0 flex-1 break-words whitespace-pre-wrap">
        <b className="font-strong">{author}</b> {note}
      </span>
      <Time at={at} className="flex-none text-ink-3" />
    </div>
  );
}

export function NoteList(props: {
  readonly notes: readonly OperatorNote[];
  readonly className?: string;
}) {
  return (
    <ol aria-label="Notes" className={props.className}>
      {props.notes.map((note) => (
        <li key={note.id}>
          <NoteLine note={note} />
        </li>
      ))}
    </ol>
  );
}

export function NoteForm(props: {
  readonly label: string;
  readonly isPending: boolean;
  readonly onAdd: (text: string) => Promise<unknown>;
}) {
  const [text, setText] = useState("");
  const hydrated = useHydrated();
  const submit = (event: FormEvent) => {
    event.preventDefault();
    void props.onAdd(text).then(
      () => setText((now) => (now === text ? "" : now)), // keep any text typed since submitting
      () => undefined, // the caller renders the error
    );
  };
  return (
    <form onSubmit={submit} className="mt-1.5 flex gap-1.5">
      <textarea
        aria-label={props.label}
        placeholder={`${props.label}…`}
        rows={1}
        value={text}
        maxLength={NOTE_MAX}
        onChange={(event) => setText(event.target.value)}
        readOnly={!hydrated}
        className="min-h-6.5 min-w-0 flex-1 rounded-2 border border-line-control bg-surface px-2 py-[3px] text-12"
      />
      <Button size="sm" type="submit" disabled={text.trim() === "" || props.isPending}>
        Add note
      </Button>
    </form>
  );
}
