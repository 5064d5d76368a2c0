import { withoutListeners } from "@sagascope/core/internal/sagas";
import { attemptText, mostUrgentStatus, retriedName } from "@sagascope/core/internal/status";
import { formatAge } from "@/lib/format-duration.ts";
import { formatPlural } from "@/lib/format-number.ts";
import { paths } from "@/lib/paths.ts";
import { versionSuffix } from "@/lib/version-words.ts";
import type { InstanceRow } from "../instances/describe-instances.ts";
import type { FoundSubject } from "./find-subjects.ts";
import type { SearchHit } from "./search-hit.ts";

/** A subject as a search result, with every machine's state. */
export function subjectHit({
  subject,
  exact,
  field,
  instances,
  openLetters: own,
}: FoundSubject): SearchHit {
  const openLetters = instances.reduce((sum, { childLetters = 0 }) => sum + childLetters, own);
  const [first] = instances;
  const parts = [
    field && `${field.field}: ${field.value}`,
    openLetters > 0 && formatPlural(openLetters, "open dead letter"),
    ...instances.map((row) => `${row.machineId} ${positionOf(row)}`),
  ];
  return {
    kind: "subject",
    id: subject,
    title: subject,
    subtitle: parts.filter(Boolean).join(" · ") || "resolved dead letters only",
    href: paths.subject(subject),
    exact,
    at: first?.startedAt,
    ...mostUrgentStatus(withoutListeners(instances)),
    phase: first?.phaseDetail ?? first?.phase,
    attention: openLetters > 0 ? "letters" : first?.attention?.kind,
  };
}

export function instanceHits({ instances, exact }: FoundSubject): SearchHit[] {
  return instances.map((row: InstanceRow) => ({
    kind: "instance",
    id: `${row.machineId}/${row.subject}`,
    title: row.subject,
    subtitle: `${row.machineId}${versionSuffix(row.version)}, ${positionOf(row)}`,
    href: paths.instance(row.machineId, row.subject),
    exact,
    at: row.startedAt,
    displayStatus: row.displayStatus,
    retries: row.retries,
    remains: row.remains,
    shownAs: row.shownAs,
    phase: row.phaseDetail ?? row.phase,
    attention: row.openLetters > 0 || row.childLetters ? "letters" : row.attention?.kind,
  }));
}

function positionOf({ stateLabels, retries }: InstanceRow): string {
  const when = (time: Date): string => `in ${formatAge(Math.max(0, time.getTime() - Date.now()))}`;
  const retried = retries?.map(
    (one) => `${retriedName(one)}: ${one.error}; ${attemptText(one, when)}`,
  );
  return (retried ?? stateLabels).join(", ");
}
