import { SEND_STATUS_STYLES } from "@/lib/send-status-styles.ts";
import type { RouterOutputs } from "@/trpc/react.tsx";
import { ToneChip } from "@/ui/chip.tsx";

type Letter = Pick<RouterOutputs["deadLetters"]["get"], "replay" | "resolution">;

/** The status of an imported message's replay, unless the dead letter has since been closed in another way. */
export function currentSend({ replay, resolution }: Letter): Letter["replay"] {
  return [null, "replayed", "covered"].includes(resolution) ? replay : undefined;
}

/** The status of an imported message's replay: sent, failed again or not seen again. */
export function SendChip({ send }: { readonly send: NonNullable<Letter["replay"]> }) {
  return (
    <span title={send.detail} className="inline-flex">
      <ToneChip {...SEND_STATUS_STYLES[send.state]}>{send.label}</ToneChip>
    </span>
  );
}
