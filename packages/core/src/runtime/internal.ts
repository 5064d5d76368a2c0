// The types in the declarations of `sagascope/worker`. Importing them from the main internal entry would put all of its declarations into the packages.
export type { SuggestedAction } from "../operations/diagnosis/advice.ts";
export type { DiagnosedCause, Diagnosis } from "../operations/diagnosis/diagnosis.ts";
export type { HandOver } from "../ports/hand-over.ts";
export type { RetentionPolicy } from "../ports/retention.ts";
export type { DueWorkResult } from "./single-runs/run-due-work.ts";
