import type { EngineContractOptions } from "../../../packages/core/src/testing/fixtures/stores/contract-stores.ts";
import { callLimitsContract } from "./call-limits.contract.ts";
import { commandStoreContract } from "./command-store.contract.ts";
import { effectStoreContract } from "./effect-store.contract.ts";
import { familyMembersContract } from "./family-members.contract.ts";
import { gateStoreContract } from "./gate-store.contract.ts";
import { importedLettersContract } from "./imported-letters.contract.ts";
import { instanceWorkContract } from "./instance-work.contract.ts";
import { intakeStoreContract } from "./intake-store.contract.ts";
import { keyCallsContract } from "./key-calls.contract.ts";
import { laneCommitContract } from "./lane-commit.contract.ts";
import { laneConflictsContract } from "./lane-conflicts.contract.ts";
import { laneLettersContract } from "./lane-letters.contract.ts";
import { laneReadingContract } from "./lane-reading.contract.ts";
import { laneTimersContract } from "./lane-timers.contract.ts";
import { missedDeadlinesContract } from "./missed-deadlines.contract.ts";
import { prioritiesContract } from "./priorities.contract.ts";
import { projectStateContract } from "./project-state.contract.ts";
import { publishingContract } from "./publishing.contract.ts";
import { receiptsContract } from "./receipts.contract.ts";
import { replayJobStoreContract } from "./replay-job-store.contract.ts";
import { revivedCallsContract } from "./revived-calls.contract.ts";
import { scheduleStoreContract } from "./schedule-store.contract.ts";
import { sentLettersContract } from "./sent-letters.contract.ts";
import { workCountsContract } from "./work-counts.contract.ts";
import { workerStoreContract } from "./worker-store.contract.ts";

/** The contracts of all of an engine's store ports. Call it inside a `describe` named after the implementation. */
export function engineStoresContract(options: EngineContractOptions): void {
  laneStoreContract(options);
  effectStoreContract(options);
  callLimitsContract(options);
  commandStoreContract(options);
  instanceWorkContract(options);
  scheduleStoreContract(options);
  replayJobStoreContract(options);
  workerStoreContract(options);
  workCountsContract(options);
  familyMembersContract(options);
  gateStoreContract(options);
  importedLettersContract(options);
  intakeStoreContract(options);
  keyCallsContract(options);
  missedDeadlinesContract(options);
  prioritiesContract(options);
  projectStateContract(options);
  revivedCallsContract(options);
  sentLettersContract(options);
}

/** The contract of `LaneStore`. Call it inside a `describe` named after the implementation. */
export function laneStoreContract(options: EngineContractOptions): void {
  publishingContract(options);
  laneReadingContract(options);
  laneCommitContract(options);
  laneConflictsContract(options);
  receiptsContract(options);
  laneTimersContract(options);
  laneLettersContract(options);
}
