import { createHash } from "node:crypto";
import { type PiecedText, piecesOf } from "../../../kernel/pieced-text.ts";
import { UNREADABLE_STATE } from "../../../ports/referring-form.ts";
import { diffPieces } from "./diff-pieces.ts";
import type { TextPatch } from "./text-patch.ts";

/**
 * The length from which a snapshot may be stored as a patch. Shorter snapshots are always stored whole, because a patch
 * would save less than it costs.
 */
export const LARGE_SNAPSHOT_LENGTH = 2_048;

const HASH_BYTES = 12;

/** What `history.snapshot` holds in place of a whole snapshot. */
export interface SnapshotPatch {
  readonly value: typeof UNREADABLE_STATE;
  /** Hash of the previous revision's snapshot, which the patch applies to. */
  readonly base: string;
  /** Hash of the snapshot that results from applying the patch. */
  readonly hash: string;
  readonly patch: TextPatch;
}

/** The JSON text of a snapshot, and its {@link hashSnapshot}. */
export interface HashedText {
  readonly text: PiecedText;
  readonly hash: string;
}

/** Identifies the JSON text of a snapshot. */
export function hashSnapshot(text: PiecedText): string {
  const hash = createHash("sha256");
  for (const piece of piecesOf(text)) hash.update(piece);
  return hash.digest().toString("base64url", 0, HASH_BYTES);
}

/** The patch between two snapshots' JSON texts. */
export function buildSnapshotPatch(base: HashedText, { text, hash }: HashedText): SnapshotPatch {
  return { value: UNREADABLE_STATE, base: base.hash, hash, patch: diffPieces(base.text, text) };
}

/** Whether a parsed value of `history.snapshot` is a patch. */
export function isSnapshotPatch(stored: unknown): stored is SnapshotPatch {
  const { value, patch } = (stored ?? {}) as Partial<SnapshotPatch>;
  return value === UNREADABLE_STATE && Array.isArray(patch);
}
