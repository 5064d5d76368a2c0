// Which version of a dead letter's message a replay sends: the latest, unless the operator chooses the original.
import {
  type MessageVersion,
  type StoredEdit,
  VERSION_PREFIX,
  versionNameOf,
} from "../../dead-letters/letter-edits.ts";
import type { CommandRecord, LetterRecord } from "../../ports/records.ts";
import type { Settlement } from "../../ports/step-commit.ts";
import { type Finding, finding } from "../findings.ts";
import type { CheckedTarget } from "../instances/action-context.ts";
import type { Planning } from "../operation-dependencies.ts";

/** The dead letter with its original in place of any edit. */
export function withOriginal(letter: LetterRecord): LetterRecord {
  const { edit, unstoredEdit, ...rest } = letter;
  return edit || unstoredEdit ? { ...rest, ...edit?.original } : letter;
}

/** The dead letter with the version that a command sends, or applies its edit to. */
export function withChosenVersion(command: CommandRecord, letter: LetterRecord): LetterRecord {
  return command.target.original ? withOriginal(letter) : letter;
}

/** Whether the operator has said what to send, by an edit or by choosing the original. */
export function choosesVersion({ parameters, target }: CommandRecord): boolean {
  return parameters.edit !== undefined || target.original === true;
}

/**
 * Refuse a command if the message has changed since its dry run, or since its job's selection, on which an approval rests.
 *
 * @throws {StoreUnavailableError} if the store cannot be reached
 */
export async function checkVersion(
  { commands }: Pick<Planning, "commands">,
  { target: { seen }, parameters: { jobId }, dryRun }: CommandRecord,
  { edit, editedAt }: LetterRecord,
): Promise<CheckedTarget> {
  if (typeof jobId === "string") {
    const selectedAt = editedAt && (await commands.findSelectionTime(jobId));
    const isOutdated = editedAt && selectedAt && editedAt > selectedAt;
    const why = "the message was edited after it was selected: select it again";
    return { findings: isOutdated ? [finding("Target", "refusal", why)] : [] };
  }
  const state = versionNameOf(edit);
  const findings = seen === undefined || seen.state === state ? [] : mismatchOf(seen.state, edit);
  return { findings, seen: dryRun ? { state } : undefined };
}

/** A saga's state, which comes with the actions that are offered for one of its steps. */
const SAGA_STATE = /\.[0-9a-f]{8}$/;

function mismatchOf(state: string, edit: StoredEdit | undefined): readonly Finding[] {
  if (state.startsWith(VERSION_PREFIX)) {
    const change = edit ? `${edit.actor} has edited it` : "its edit was discarded";
    const why = `the message has changed since this action was offered (${change}): look at the dead letter again`;
    return [finding("Target", "refusal", why)];
  }
  if (SAGA_STATE.test(state)) return [];
  // Releases before 0.9 accepted any state, and without an edit there is only one version to send.
  const why = `the expected state is not a version of this message: pass the dry run's 'seen.state', which is now '${versionNameOf(edit)}'`;
  return [finding("Target", edit ? "refusal" : "warning", why)];
}

/** What a replay does with earlier edits. A job's texts name nobody, so that its dry run can count them. */
export function editFindings(command: CommandRecord, letter: LetterRecord): readonly Finding[] {
  const isJob = command.parameters.jobId !== undefined;
  const author = (letter.unstoredEdit ?? letter.edit)?.actor;
  if (author === undefined) return [];
  const actor = isJob ? "an operator" : author;
  const warn = (detail: string) => [finding("Edit", "warning", detail)];
  if (command.target.original) return warn(`the edit by ${actor} is discarded for the original`);
  if (letter.unstoredEdit === undefined)
    return warn(
      command.parameters.edit === undefined
        ? `the message edited by ${actor} is sent instead of the original`
        : `the edit is applied to the message edited by ${actor}, not to the original`,
    );
  const advice =
    letter.source === "external"
      ? "enter it again, or choose the original"
      : "if the edited event failed, replay its own dead letter and resolve this one";
  const lost = `an edit by ${actor} on an earlier release cannot be recovered, and is not sent: ${advice}`;
  // Nobody reads the warning of one item in a job.
  return isJob ? [finding("Edit", "refusal", lost)] : warn(lost);
}

/** The resolution of a dead letter whose edited event was processed. */
export const REPLAYED_EDITED = "replayed edited";

/**
 * A refusal if a replay would send another version of a message whose edit has, or may have, taken effect. The consumer would
 * then apply both.
 */
export function secondVersionFindings(
  command: CommandRecord,
  { edit, unstoredEdit, resolvedAt, resolution, source }: LetterRecord,
): readonly Finding[] {
  const isProcessed = resolution === REPLAYED_EDITED;
  const hasEdit = isProcessed || (edit ?? unstoredEdit) !== undefined;
  // An earlier release did not store its edit, so even a plain replay sends the original.
  const isOtherVersion = choosesVersion(command) || (isProcessed && edit === undefined);
  if (resolvedAt === undefined || !hasEdit || !isOtherVersion) return [];
  const isSent = source === "external" && resolution === "replayed";
  const earlier = isProcessed
    ? "the edited event was already processed"
    : isSent
      ? "the edited message was already sent"
      : "the dead letter was resolved after an edit, which may have been processed";
  const version = command.parameters.edit === undefined ? "the original" : "this edit";
  const why = `${earlier}, and ${version} would be processed in addition: force the replay only if both should take effect`;
  return [finding("Edit", "forcible", why)];
}

/** The edits of a dead letter after one more. */
export function withFurtherEdit(
  earlier: StoredEdit | undefined,
  { id, actor }: Pick<CommandRecord, "id" | "actor">,
  original: MessageVersion,
): StoredEdit {
  return { commandIds: [...(earlier?.commandIds ?? []), id], actor, original };
}

/** Store the version that a replay has sent, so that the next one sends it too. */
export function storeVersion(
  { id }: LetterRecord,
  message: MessageVersion,
  edit?: StoredEdit,
): Settlement {
  return { kind: "letter-edited", letterId: id, message, edit };
}

/** Marks the audit entry of an edit. An entry without it gives its dead letter an `unstoredEdit`. */
export const EDIT_IS_STORED = { isEditStored: true } as const;
