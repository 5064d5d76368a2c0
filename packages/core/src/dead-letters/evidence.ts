// Browser-safe.

/** What is known of an unknown outcome, in the order in which to deal with them. One answer fits only those that have the same. */
export const EVIDENCE_TEXTS = {
  not_asked: "not asked",
  applied: "found in effect",
  undo_failed: "not undone",
  reopened: "reported again",
  not_found: "not found",
  pending: "still pending",
} as const;

export type LetterEvidence = keyof typeof EVIDENCE_TEXTS;
export const EVIDENCES = Object.keys(EVIDENCE_TEXTS) as readonly LetterEvidence[];
export type EvidenceCounts = Readonly<Partial<Record<LetterEvidence, number>>>;

/** `9 not asked` and `1 not found`. */
export function evidenceTexts(counts: EvidenceCounts = {}): readonly string[] {
  return EVIDENCES.flatMap((one) => (counts[one] ? `${counts[one]} ${EVIDENCE_TEXTS[one]}` : []));
}

/** `9 not asked, 1 not found`; undefined unless the evidence differs. */
export function mixedEvidenceText(counts: EvidenceCounts = {}): string | undefined {
  const parts = evidenceTexts(counts);
  return parts.length > 1 ? parts.join(", ") : undefined;
}
