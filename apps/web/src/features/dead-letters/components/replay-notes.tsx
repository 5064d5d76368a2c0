import { SEND_STATUS_STYLES } from "@/lib/send-status-styles.ts";
import type { RouterOutputs } from "@/trpc/react.tsx";
import { Glyph } from "@/ui/glyph.tsx";
import { Time } from "@/ui/time.tsx";
import { VerdictBanner } from "@/ui/verdict-banner.tsx";
import { resolutionLabel } from "../letter-format.ts";
import { currentSend } from "./send-status.tsx";

type Letter = RouterOutputs["deadLetters"]["get"];

/** Shows how a dead letter was resolved. Renders nothing for an open dead letter. */
export function Resolved({ letter }: { readonly letter: Letter }) {
  if (letter.resolvedAt === null) return null;
  const send = currentSend(letter);
  if (send)
    return (
      <VerdictBanner
        verdict={{ ...SEND_STATUS_STYLES[send.state], title: send.label, detail: send.detail }}
      />
    );
  return (
    <div className="flex items-center gap-2.5 border-b border-green-line bg-green-tint px-3.5 py-2.5">
      <Glyph name="st-done" className="size-5! text-green" />
      <div>
        <b className="block text-[15px] leading-5 font-semibold">Resolved</b>
        <span className="text-12 text-ink-2">
          <Time at={letter.resolvedAt} />, {resolutionLabel(letter.resolution)}.{" "}
          {NEXT_STEPS[letter.resolution ?? ""] ?? "No action needed."}
        </span>
      </div>
    </div>
  );
}

/** Notes for resolutions that do not guarantee that the work was completed. */
const NEXT_STEPS: Readonly<Record<string, string>> = {
  resolved: "Resolving did not retry or compensate anything.",
  "retried elsewhere": "This dead letter reopens if the job fails again.",
  "removed elsewhere": "The job is no longer in its queue, and may never have completed.",
};
