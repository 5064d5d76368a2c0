import type { SurveyRecord } from "../receivers/new-addresses.ts";
import type { ReceiverRecord, ReceiverSample } from "../receivers/receiver-record.ts";

/** Stores what brokers report. Workers take turns: a claim fails if another was made within `intervalMs`. */
export interface ReceiverStore {
  claimReceiver(key: ReceiverKey, intervalMs: number): Promise<ReceiverClaim | undefined>;
  recordSample(claim: ReceiverClaim, sample: ReceiverSample): Promise<void>;
  claimSurvey(key: SurveyKey, intervalMs: number): Promise<SurveyClaim | undefined>;
  storeSurvey(claim: SurveyClaim, record: SurveyRecord): Promise<void>;
}

/** A receiver's queue or consumer group. */
export interface ReceiverKey {
  readonly project: string;
  readonly topic: string;
  readonly address: string;
}

/** A worker's turn to read a receiver. */
export interface ReceiverClaim extends ReceiverKey {
  readonly atMs: number;
  readonly record: ReceiverRecord | null;
}

/** One broker of a project. */
export interface SurveyKey {
  readonly project: string;
  readonly broker: string;
}

/** A worker's turn to list a broker. */
export interface SurveyClaim extends SurveyKey {
  readonly atMs: number;
  readonly record: SurveyRecord | null;
}
