import type { OperatorNote } from "@sagascope/core/internal";
import { timeText } from "./table-text.ts";

export function noteLines(notes: readonly OperatorNote[]): string[] {
  return notes.map(({ at, author, note }) => `${timeText(at)} ${author}: ${note}`);
}
