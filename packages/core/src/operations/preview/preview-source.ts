import type { JsonValue } from "../../kernel/json.ts";
import type { ChartStore, LaneStore } from "../../ports/engine-store.ts";
import type { ChartRecord, EffectRecord, LetterRecord } from "../../ports/records.ts";
import type { HistoryWrite, InstancePhase } from "../../ports/step-commit.ts";
import type { DisplayRedaction } from "../../projects/redaction-rules.ts";

/** An instance right after a recorded step. */
export interface RecordedState {
  readonly chartId: number;
  readonly states: readonly string[];
  readonly phase: InstancePhase;
  readonly snapshot: JsonValue;
}

/** A stored envelope, as it was sent. */
export interface RecordedEnvelope {
  readonly topic: string;
  readonly text: string;
}

/** A history row with everything that is still stored about its cause and its results. */
export interface RecordedStep
  extends RecordedState,
    Pick<HistoryWrite, "revision" | "causeKind" | "causeId" | "event" | "entered"> {
  readonly subject: string;
  /** When the step was committed. */
  readonly atMs: number;
  /** The time that `engineNow()` returned during the step; equal to `atMs` if an earlier release wrote the step. */
  readonly timeMs: number;
  /** Whether the step's instance is still running. */
  readonly isRunning: boolean;
  /** The instance before this step; undefined for the first step. */
  readonly before: RecordedState | undefined;
  /** The envelope (or, in `effect`, the call) that caused the step, unless it has expired. */
  readonly envelope: RecordedEnvelope | undefined;
  readonly effect: (EffectRecord & { readonly output: JsonValue }) | undefined;
  /**
   * The envelopes whose events the step handled together with a call's result; undefined if any of them has expired.
   */
  readonly sent: readonly RecordedEnvelope[] | undefined;
  /** The calls that the step requested. `itemCount` is set for a `forEach` that has started. */
  readonly calls: readonly (EffectRecord & { readonly itemCount: number | null })[];
  /** The calls for the first 100 items of each `forEach`. */
  readonly items: readonly EffectRecord[];
  /** The events that the step published; undefined if they may have expired. */
  readonly published: readonly { readonly type: string; readonly data?: JsonValue }[] | undefined;
  /** The timers that the step set and that are still pending. Fired and cancelled timers leave no row. */
  readonly timers: readonly {
    readonly ref: string;
    readonly label: string;
    readonly delayMs: number;
  }[];
}

/** Consecutive steps of one machine, by subject and revision. */
export interface StepPage {
  readonly steps: readonly RecordedStep[];
  /** Counts of the rows that were read and are not in `steps`. */
  readonly unreadable: {
    readonly instance_expired: number;
    readonly history_expired: number;
    readonly history_corrupt: number;
  };
}

/** A stored chart version of the project. */
export interface StoredVersion extends ChartRecord {
  readonly contentHash: string;
  /** Whether new instances currently start on this version. */
  readonly isDeployed: boolean;
}

/** An open dead letter and its cause. */
export interface OpenLetter extends LetterRecord {
  readonly fingerprint: string;
  readonly causeTitle: string;
}

/** Open dead letters of one cause and source. */
export interface LetterCount extends Pick<OpenLetter, "fingerprint" | "causeTitle" | "source"> {
  readonly letters: number;
}

/**
 * Open dead letters, in bulk replay order within each subject, with the reads that planning their replay needs.
 */
export interface LetterPage
  extends Pick<LaneStore, "load" | "findFirstStart" | "findLedger" | "findPastLetters"> {
  readonly letters: readonly OpenLetter[];
}

/** The read-only data source of a preview. Each page is read in its own short transaction. */
export interface PreviewSource {
  readonly charts: Pick<ChartStore, "findChart" | "findVersion" | "listSubscriptions">;
  /** The database's current time. */
  now(): Promise<Date>;
  listVersions(): Promise<readonly StoredVersion[]>;
  readRedaction(): Promise<DisplayRedaction>;
  readSteps(machineId: string, from: Date, before: Date): AsyncIterable<StepPage>;
  /** Read the open dead letters of envelopes, page by page. */
  readLetters(before: Date, visit: (page: LetterPage) => Promise<void>): Promise<void>;
  /** Count the open dead letters that `readLetters` does not return. */
  countOtherLetters(before: Date): Promise<readonly LetterCount[]>;
}
