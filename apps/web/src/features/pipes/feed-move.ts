import { formatCount } from "@/lib/format-number.ts";
import type { RouterOutputs } from "@/trpc/react.tsx";
import type { Feed } from "./pipes.ts";

type Moved = RouterOutputs["pipes"]["moveFeed"];

/** The position of the next event to deliver. Moving the feed there changes nothing. */
export function nextPositionOf({ position }: Pick<Feed, "position">): string {
  return String(BigInt(position ?? 0) + 1n);
}

/** Describes a move for each partition: whether events are redelivered or skipped. */
export function describeFeedMove({ from, to }: Moved): readonly string[] {
  const after = BigInt(to ?? 0);
  return from.map((position, at) => {
    const before = BigInt(position ?? 0);
    const prefix = from.length === 1 ? "Would" : `Partition ${at + 1} would`;
    if (after === before) {
      const where = before === 0n ? "at the beginning" : afterPositionLabel(before);
      return `${prefix} stay ${where}. Nothing changes.`;
    }
    const target = after === 0n ? "the beginning" : afterPositionLabel(after);
    const range = `from ${positionLabel(before)} to ${target}`;
    return after < before
      ? `${prefix} move back ${range}. Later events are delivered again.`
      : `${prefix} move forward ${range}. Events in between are skipped.`;
  });
}

function positionLabel(position: bigint): string {
  return position === 0n ? "the beginning" : `position ${formatCount(Number(position))}`;
}

function afterPositionLabel(position: bigint): string {
  return `after ${positionLabel(position)}`;
}
