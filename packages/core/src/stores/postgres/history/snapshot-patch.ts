import { createHash } from "node:crypto";
import { type PiecedText, piecesOf } from "../../../kernel/pieced-text.ts";
import { diffPieces } from "./diff-pieces.ts";
import type { TextPatch } from "./text-patch.ts";

/**
 * The length from which a snapshot may be stored as a patch. Shorter snapshots are always stored whole, because a patch
 * would save less than it costs.
 */
export const LARGE_SNAPSHOT_LENGTH = 2_048;

/**
 * The state value that marks a stored snapshot as a patch. No chart has such a state, so if a Sagascope version without
 * patch support rewinds to this step, it fails with this text and changes nothing.
 */
const MARKER = "(upgrade Sagascope to read this snapshot)";
const HASH_BYTES = 12;

/** What `history.snapshot` holds in place of a whole snapshot. */
export interface SnapshotPatch {
  readonly value: typeof MARKER;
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
  return { value: MARKER, base: base.hash, hash, patch: diffPieces(base.text, text) };
}

/** Whether a parsed value of `history.snapshot` is a patch. */
export function isSnapshotPatch(stored: unknown): stored is SnapshotPatch {
  const { value, patch } = (stored ?? {}) as Partial<SnapshotPatch>;
  return value === MARKER && Array.isArray(patch);
}
