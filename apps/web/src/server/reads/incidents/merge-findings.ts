import { createHash } from "node:crypto";
import { failurePattern } from "@sagascope/core/internal";
import { groupBy } from "@/lib/group-by.ts";
import type { Finding, Incident, Part } from "./incident.ts";

/** An incident counts as growing for this long after its latest failure. */
const GROWING_MS = 60_000;
const HOUR_MS = 3_600_000;
const PART_ORDER: readonly Part["kind"][] = ["letters", "failed", "retrying", "compensated"];
/** The reasons for an event that its instance no longer needed. No instance waits for such a dead letter. */
const UNUSED_REASONS: readonly string[] = ["unused_event", "instance_done", "too_late"];

/** One incident for each cause at each place, most severe first. */
export function mergeFindings(findings: readonly Finding[], now: Date): readonly Incident[] {
  return [...groupBy(findings, idOf)]
    .flatMap(([id, group]) => {
      const sorted = group.toSorted(
        ({ part: one }, { part: other }) =>
          PART_ORDER.indexOf(one.kind) - PART_ORDER.indexOf(other.kind) || other.count - one.count,
      );
      if (sorted[0] === undefined) return [];
      const { part: _part, ...first } = sorted[0];
      const times = group
        .flatMap(({ firstAt, lastAt }) => [firstAt ?? [], lastAt ?? []].flat())
        .sort((one, other) => one.getTime() - other.getTime());
      const parts = sorted.map(({ part }) => part);
      const lastAt = times.at(-1);
      const isRecent = lastAt !== undefined && now.getTime() - lastAt.getTime() < GROWING_MS;
      return {
        ...first,
        id,
        parts,
        firstAt: times[0],
        lastAt,
        isUrgent: group.some(({ isUrgent }) => isUrgent),
        hasRisen: group.some(({ hasRisen }) => hasRisen),
        isGrowing: isRecent && sizeOf(parts) > 1,
      };
    })
    .sort(
      (one, other) =>
        Number(isMinor(one)) - Number(isMinor(other)) ||
        weightOf(other, now) - weightOf(one, now) ||
        one.id.localeCompare(other.id),
    );
}

/** The stored fingerprints cannot be compared, because each includes its group's reason. */
function idOf({ consumer, name, isCompensation, error }: Finding): string {
  const key = [consumer, name, isCompensation, failurePattern({ reason: "error", error })];
  return createHash("sha256").update(JSON.stringify(key)).digest("hex").slice(0, 16);
}

/** Whether nothing has stopped because of it. */
function isMinor({ parts }: Incident): boolean {
  return parts.every((part) =>
    part.kind === "letters" ? UNUSED_REASONS.includes(part.work.reason) : part.kind === "retrying",
  );
}

function sizeOf(parts: readonly Part[]): number {
  return parts.reduce((total, { count }) => total + count, 0);
}

/** Its size, discounted by its average age in hours, so that a current outage outranks old and chronic failures. */
function weightOf(incident: Incident, now: Date): number {
  const { parts, lastAt = now, firstAt = lastAt } = incident;
  const ageMs = now.getTime() - (firstAt.getTime() + lastAt.getTime()) / 2;
  return sizeOf(parts) / (1 + Math.max(0, ageMs) / HOUR_MS);
}
