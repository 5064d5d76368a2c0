import type { DiagnosedCause, SubjectDiagnosis } from "@sagascope/core/internal";

/** The causes whose open dead letters belong to the subject's child sagas, and so are not among its own. */
export function causesInChildren({
  diagnosis,
  letters = [],
}: Partial<Pick<SubjectDiagnosis, "diagnosis" | "letters">>): readonly DiagnosedCause[] {
  return (diagnosis?.causes ?? []).filter(
    ({ letterId, links }) =>
      letterId !== undefined &&
      links[0]?.kind === "child" &&
      !letters.some(({ id }) => id === letterId),
  );
}
