import { actionWords } from "@sagascope/core/internal/words";
import type { RouterInputs } from "@/trpc/react.tsx";

/** The actions on an instance, in display order. Each is named after its procedure in the `operations` router. */
export const ACTION_KINDS = [
  "send",
  "retry",
  "resume",
  "skip",
  "record",
  "compensate",
  "undo",
  "cancel",
  "restart",
  "rewind",
  "migrate",
] as const;

export type ActionKind = (typeof ACTION_KINDS)[number];
/** An action that a job can apply to many instances. */
export type BulkActionKind = RouterInputs["instanceJobs"]["preview"]["action"]["kind"];

export const BULK_ACTION_KINDS = ACTION_KINDS.filter(
  (kind): kind is BulkActionKind => actionWords(kind).inBulk !== undefined,
);
