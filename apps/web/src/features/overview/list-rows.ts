import { parseFold } from "@sagascope/core/internal/reasons";
import { parametersOf } from "@/components/jobs/job-words.ts";
import type { AttentionItem } from "./attention-item.ts";
import { isBlocking, listAttentionItems } from "./list-attention-items.ts";
import type { Incident, Part, Situation } from "./overview.ts";

type Job = Situation["jobs"][number];

/** One thing that needs a person. */
export type Row = {
  readonly id: string;
  /** Whether it is shown however many rows precede it. */
  readonly isPinned?: boolean;
} & (
  | { readonly incident: Incident }
  | { readonly item: AttentionItem }
  /** A paused job that no listed incident shows. */
  | { readonly job: Job }
);

/** The rows of the first screen, whose number is the sidebar's count. */
export function listRows(situation: Situation): readonly Row[] {
  const paused = situation.jobs.filter(({ state }) => state === "paused");
  const hasPaused = ({ parts }: Incident): boolean =>
    parts.some((part) => jobsOf(part, paused).length > 0);
  const shown = situation.incidents.flatMap(({ parts }) =>
    parts.flatMap((part) => jobsOf(part, paused)),
  );
  const items = listAttentionItems(situation);
  const ofItem = (item: AttentionItem): Row => ({ id: item.key, item });
  const incidents = situation.incidents
    .toSorted((one, other) => Number(hasPaused(other)) - Number(hasPaused(one)))
    .map((incident) => ({
      id: incident.id,
      incident,
      isPinned: incident.isHarmful || hasPaused(incident),
    }));
  return [
    ...items.filter((item) => isBlocking(item) && !item.service).map(ofItem),
    ...incidents.filter(({ incident }) => incident.isHarmful),
    // An outage ends without an operator, unlike the harm above it.
    ...items.filter((item) => isBlocking(item) && item.service).map(ofItem),
    ...paused
      .filter((job) => !shown.includes(job))
      .map((job) => ({ id: job.id, job, isPinned: true })),
    ...incidents.filter(({ incident }) => !incident.isHarmful),
    ...items.filter((item) => !isBlocking(item)).map(ofItem),
  ];
}

/** The jobs whose items were selected from a part, here or on any other page. */
export function jobsOf(part: Part, jobs: readonly Job[]): readonly Job[] {
  return jobs.filter(({ filter, action, machineId }) => {
    if ((machineId ?? part.filter.machine) !== part.filter.machine) return false;
    if (part.kind === "lookups") return filter.lookups === part.filter.lookups;
    if (part.kind === "retrying") return isSameCause(filter.retrying, part.filter.retrying);
    if (part.kind !== "letters") return isSameCause(filter.failure, part.filter.failure);
    const { work, evidence } = parametersOf({ action });
    const { cause, type = "", evidence: own } = part.filter;
    // The last causes of a fold get their own rows while its job works through them.
    const fold = parseFold(filter.cause);
    const isLeft = fold?.scope === `${part.work.source}:${type}` && !fold.except.includes(cause);
    return (
      (isLeft || (work?.cause?.fingerprint ?? filter.cause) === cause) &&
      (!own || !evidence || own in evidence) &&
      (!work || (work.consumer === part.work.consumer && work.reason === part.work.reason))
    );
  });
}

/** A fold stays the same when a cause joins or leaves it. */
function isSameCause(one: unknown, other: unknown): boolean {
  return (parseFold(one)?.scope ?? one) === (parseFold(other)?.scope ?? other);
}
