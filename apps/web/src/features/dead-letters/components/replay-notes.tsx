import type { Run } from "@/components/command/use-run.ts";
import { headlineOf } from "@/components/diagnosis/cause-words.ts";
import { paths } from "@/lib/paths.ts";
import { SEND_STATUS_STYLES } from "@/lib/send-status-styles.ts";
import type { RouterOutputs } from "@/trpc/react.tsx";
import { Glyph } from "@/ui/glyph.tsx";
import { Link } from "@/ui/link.tsx";
import { Note } from "@/ui/note.tsx";
import { Time } from "@/ui/time.tsx";
import { VerdictBanner } from "@/ui/verdict-banner.tsx";
import { resolutionLabel } from "../letter-format.ts";
import type { LetterFamily } from "../use-letter-family.ts";
import { currentSend } from "./send-status.tsx";

type Letter = RouterOutputs["deadLetters"]["get"];

/** Shows how a dead letter was resolved. Renders nothing for an open dead letter. */
export function Resolved({
  letter,
  family,
}: {
  readonly letter: Letter;
  readonly family?: LetterFamily | undefined;
}) {
  if (letter.resolvedAt === null) return null;
  const send = currentSend(letter);
  if (send)
    return (
      <VerdictBanner
        verdict={{ ...SEND_STATUS_STYLES[send.state], title: send.label, detail: send.detail }}
      />
    );
  const resolved = (
    <>
      <Time at={letter.resolvedAt} />, {resolutionLabel(letter.resolution)}.
    </>
  );
  const causes = family?.diagnosis?.causes ?? [];
  const open = causes.find(
    ({ status, letterId }) =>
      status !== "finished" && status !== "waiting" && letterId !== letter.id,
  );
  if (open && family?.root)
    return (
      <Note
        kind={open.status === "running" ? "info" : "warn"}
        className="m-3.5 wrap-anywhere"
        title={`This dead letter is closed, but ${family.root.machineId} ${open.status === "blocked" ? "still needs an operator" : "has not settled"}.`}
      >
        {headlineOf(open)}{" "}
        <Link
          className="link"
          href={
            open.letterId === undefined
              ? paths.instance(family.root.machineId, family.root.subject)
              : paths.deadLetter(open.letterId)
          }
        >
          {open.letterId === undefined ? "Open instance" : "Open its dead letter"}
        </Link>
        <span className="mt-1 block text-ink-2">Closed {resolved}</span>
      </Note>
    );
  // The diagnosis is missing, or was read before this dead letter was resolved.
  const isUncertain =
    family?.isLoading ||
    (family?.root && !family.diagnosis) ||
    causes.some(({ letterId }) => letterId === letter.id);
  return (
    <div className="flex items-center gap-2.5 border-b border-green-line bg-green-tint px-3.5 py-2.5">
      <Glyph name="st-done" className="size-5! text-green" />
      <div>
        <b className="block text-[15px] leading-5 font-semibold">Resolved</b>
        <span className="text-12 text-ink-2">
          {resolved}{" "}
          {NEXT_STEPS[letter.resolution ?? ""] ?? (isUncertain ? "" : "No action needed.")}
        </span>
      </div>
    </div>
  );
}

/** Whether the imported message that a form's command sent has come back since. The command itself cannot report that. */
export function hasFailedAgain({ replay }: Letter, { order, answer }: Run): boolean {
  return (
    (order?.kind === "replay" || order?.kind === "edit") &&
    answer?.report?.outcome === "processed" &&
    replay?.state === "failed-again" &&
    replay.sentAt >= answer.requestedAt
  );
}

export function FailedAgainNote({ letter }: { readonly letter: Letter }) {
  return (
    <Note kind="bad" title="Failed again.">
      {letter.replay?.detail} <Time at={letter.lastSeenAt} className="text-ink-3" />
    </Note>
  );
}

/** Notes for resolutions that do not guarantee that the work was completed. */
const NEXT_STEPS: Readonly<Record<string, string>> = {
  resolved: "Resolving did not retry or compensate anything.",
  "retried elsewhere": "This dead letter reopens if the job fails again.",
  "removed elsewhere": "The job is no longer in its queue, and may never have completed.",
};
