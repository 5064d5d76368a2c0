import { stepText } from "@sagascope/core/internal/words";
import { sentence } from "@/lib/sentence.ts";
import { useOnceFor } from "@/lib/use-once-for.ts";
import { Button } from "@/ui/button.tsx";
import { Note } from "@/ui/note.tsx";
import { changeOf } from "../command/report-format.ts";
import { useRun } from "../command/use-run.ts";
import { pathText } from "./cause-words.ts";
import { type Offer, probeOf } from "./repair-draft.ts";

interface ChangeNoteProps {
  readonly read: Offer;
  /** Undefined while nothing can be repaired. */
  readonly offer: Offer | undefined;
  readonly hasChoice: boolean;
  /** The change that the page already shows, as the reason for a refusal. */
  readonly statedChange: string | undefined;
  readonly onRead: () => void;
}

/** Says that the facts have changed since the operator read the form, and what became of the selected choice. */
export function ChangeNote({ read, offer, hasChoice, statedChange, onRead }: ChangeNoteProps) {
  const { submit, answer } = useRun();
  const order = probeOf(read);
  useOnceFor(`${read.facts} ${offer?.facts}`, () => order && submit({ order, dryRun: true }));
  const change = changeOf(answer?.report);
  return (
    <Note kind="warn" title="The saga has changed.">
      {consequenceText(read, offer, hasChoice)}
      {change && change !== statedChange && (
        <span className="mt-1 block text-ink-2">{sentence(change)}.</span>
      )}
      {offer && (
        <Button size="sm" className="mt-1.5 flex!" onClick={onRead}>
          I have read this
        </Button>
      )}
    </Note>
  );
}

function consequenceText(read: Offer, offer: Offer | undefined, hasChoice: boolean): string {
  if (offer === undefined) return `There is nothing to repair for ${nameOf(read)} now.`;
  if (offer.problem !== read.problem)
    return `This form is now about another problem, at ${nameOf(offer)}. Choose again, and check your reason.`;
  return hasChoice
    ? "Check that the selected choice is still right."
    : "Check the choices, which may have changed too.";
}

function nameOf({ place, cause: { path } }: Offer): string {
  const step = stepText(place) || place.machineId;
  return path.length > 1 ? `${step} in ${pathText(path)}` : step;
}
