import { isDeepStrictEqual } from "node:util";
import { wireOf } from "../../dead-letters/build-letter.ts";
import { escapePointerName } from "../../kernel/json-pointer.ts";
import type { LetterRecord } from "../../ports/records.ts";
import type { Planning } from "../operation-dependencies.ts";
import type { ReplayOriginal } from "./check-replay.ts";
import { openOriginal } from "./open-original.ts";

/**
 * The text that a replay sends: the sealed original or, failing that, the stored event, which is retained while its dead
 * letter is open. Only without both is it the masked form.
 *
 * @throws {StoreUnavailableError} if the store cannot be reached
 */
export async function findOriginal(
  {
    keys,
    lanes,
  }: Pick<Planning, "keys"> & { readonly lanes: Pick<Planning["lanes"], "findEnvelope"> },
  letter: LetterRecord,
): Promise<ReplayOriginal> {
  const kept = openOriginal(letter, keys);
  const { envelopeId, edit, reason, redactedEnvelope, redactedPaths } = letter;
  // After a mismatch, two stored events have this id, and they may differ only in what is masked.
  if (kept.kind !== "redacted" || envelopeId === undefined || reason === "idempotency_mismatch")
    return kept;
  const editId = edit?.commandIds.at(-1);
  const text = await (editId ? lanes.findEnvelope(editId) : lanes.findEnvelope(envelopeId, letter));
  return text !== undefined &&
    isEqualBesideMasks(wireOf(text), redactedEnvelope, new Set(redactedPaths))
    ? { kind: "original", text }
    : kept;
}

function isEqualBesideMasks(
  stored: unknown,
  shown: unknown,
  masked: ReadonlySet<string>,
  path = "",
): boolean {
  if (masked.has(path) || isDeepStrictEqual(stored, shown)) return true;
  if (typeof stored !== "object" || typeof shown !== "object" || !stored || !shown) return false;
  return Object.keys({ ...stored, ...shown }).every((name) =>
    isEqualBesideMasks(
      Reflect.get(stored, name),
      Reflect.get(shown, name),
      masked,
      `${path}/${escapePointerName(name)}`,
    ),
  );
}
