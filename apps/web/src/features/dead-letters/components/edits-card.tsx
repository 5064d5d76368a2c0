import type { RouterOutputs } from "@/trpc/react.tsx";
import { Card, CardHeader } from "@/ui/card.tsx";
import { Time } from "@/ui/time.tsx";
import { editableOf, patchOf } from "../edit-patch.ts";
import { EditChanges } from "./edit-changes.tsx";

type Letter = RouterOutputs["deadLetters"]["get"];

/** Who edited a dead letter and why, and how the result differs from the original. Renders nothing without an edit. */
export function EditsCard({ letter }: { readonly letter: Letter }) {
  const { edits, edited } = letter;
  if (edits === undefined) return null;
  const { path, data } = editableOf(letter);
  const patch = edited ? patchOf(data, editableOf({ ...letter, ...edited }).data, path) : [];
  return (
    <Card label="Edits" className="flex-none overflow-hidden">
      <CardHeader
        title="Edits"
        sub={edited && "a replay sends the edited message, unless you choose the original"}
      />
      <div className="grid grid-cols-1 gap-x-3.5 gap-y-2 px-3.5 py-2.5 narrow:grid-cols-2">
        <ul aria-label="Authors" className="grid content-start gap-2 text-12 wrap-anywhere">
          {edits.map(({ actor, at, reason, paths, isStored }) => (
            <li key={at.getTime()}>
              <b className="font-strong">{actor}</b> <Time at={at} className="text-ink-3" />
              {reason && <q className="block text-ink-2">{reason}</q>}
              <span className="mono block whitespace-normal text-ink-3">{paths.join(", ")}</span>
              {!isStored && (
                <span className="block text-amber">
                  An earlier release did not store this edit, so a replay does not send it.
                </span>
              )}
            </li>
          ))}
        </ul>
        {patch.length > 0 && <EditChanges patch={patch} before={letter.envelope} />}
      </div>
    </Card>
  );
}
