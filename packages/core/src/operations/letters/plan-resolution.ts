import { reasonTextsOf } from "../../dead-letters/reasons.ts";
import {
  ANSWER_RESOLUTIONS,
  ANSWERS,
  type Answer,
  answerOfResolution,
  MANUAL_RESOLUTIONS,
} from "../../ports/ledger-entry.ts";
import type { CommandRecord, LetterRecord } from "../../ports/records.ts";
import { runOf, skipAnswersOf } from "../../ports/saga-snapshot.ts";
import { abandonedCallOf, requestOfLetter } from "../../ports/saga-work-keys.ts";
import { type Finding, finding } from "../findings.ts";
import { answerFindings } from "../ledger/answer-findings.ts";
import type { OperationDependencies } from "../operation-dependencies.ts";
import type { Proposal } from "./conclude.ts";
import { findLetterEntry, type LetterEntry, whyOwed } from "./letter-entry.ts";
import { releaseParent, type UndeliveredCommand } from "./parent-command-letter.ts";

/**
 * Resolve a dead letter without a replay. The operator handled it another way, and the reason records how.
 *
 * @throws {StoreUnavailableError} if the store cannot be reached
 */
export async function planResolution(
  deps: OperationDependencies,
  { parameters }: CommandRecord,
  letter: LetterRecord,
  ofParent: UndeliveredCommand | undefined,
): Promise<Proposal> {
  const answer = ANSWERS.find((one) => one === parameters.answer);
  const resolving = answer ? undefined : reasonTextsOf(letter.reason).resolving;
  const { findings, settlements } = releaseParent(ofParent);
  const resolution = answer ? ANSWER_RESOLUTIONS[answer] : "resolved";
  return {
    findings: [...findings, ...(answer ? await checkAnswer(deps, letter, answer) : [])],
    prepare: ({ warnings }) => ({
      prediction: {
        outcome: "processed",
        warnings: resolving ? [...warnings, `this ${resolving.warning}`] : warnings,
      },
      perform: () => ({
        // An answer does not cover a late success that is reported after the dead letter was read.
        resolves: { resolution, ...(answer && { occurrences: letter.occurrences }) },
        writes: { settlements },
        audit: { outcome: "resolved", ...(answer && { detail: { answer } }) },
      }),
    }),
  };
}

async function checkAnswer(
  deps: OperationDependencies,
  letter: LetterRecord,
  answer: Answer,
): Promise<readonly Finding[]> {
  const refuse = (why: string): readonly Finding[] => [finding("Answer", "refusal", why)];
  if ((abandonedCallOf(letter) ?? requestOfLetter(letter)) === undefined)
    return refuse(
      "only the dead letter of an unknown outcome takes an answer: resolve this one without",
    );
  if (letter.resolvedAt !== undefined && !MANUAL_RESOLUTIONS.includes(letter.resolution ?? ""))
    return refuse(`the dead letter is settled already (${letter.resolution})`);
  const found = await findLetterEntry(deps, letter);
  if (found === undefined)
    return [finding("Answer", "fine", "the answer is recorded on the dead letter")];
  const { entry } = found;
  if (entry.isPending) return refuse(`a call of step '${entry.step}' has not ended: wait for it`);
  const owed = whyOwed(found);
  if (owed !== undefined)
    return refuse(`the saga has yet to compensate '${entry.step}' itself: ${owed}`);
  const earlier = answerOfResolution(letter.resolution);
  if (answer !== "kept" && reliesOnKeptKey(found, letter))
    return refuse(
      `the saga was restarted with the kept key of step '${entry.step}', so this answer can no longer change`,
    );
  if (answer === earlier && entry.declared === "undone" && (entry.answer ?? answer) !== answer)
    return refuse(`a later skip of the compensation of '${entry.step}' has replaced this answer`);
  return answerFindings(answer, [entry]);
}

/** Whether a restart has chosen the entry's key by the answer `kept`, and the saga may go on from that effect, or has. */
function reliesOnKeptKey({ instance, entry }: LetterEntry, letter: LetterRecord): boolean {
  const { status, phase, snapshot } = instance;
  const ofLetter = answerOfResolution(letter.resolution);
  const ofSkip = skipAnswersOf(snapshot)?.[entry.key ?? ""];
  const isRestarted =
    (runOf(snapshot)?.number ?? 0) > Math.max(letter.revision ?? 0, ofSkip?.revision ?? 0);
  if ((ofLetter ?? (isRestarted ? ofSkip?.answer : undefined)) !== "kept") return false;
  return (
    status === "active" || entry.answer === undefined || (phase === "completed" && isRestarted)
  );
}
