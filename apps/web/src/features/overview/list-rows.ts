import { parametersOf } from "@/components/jobs/job-words.ts";
import type { AttentionItem } from "./attention-item.ts";
import { isBlocking, listAttentionItems } from "./list-attention-items.ts";
import type { Incident, Part, Situation } from "./overview.ts";

type Job = Situation["jobs"][number];

/** One thing that needs a person. */
export type Row = { readonly id: string } & (
  | { readonly incident: Incident }
  | { readonly item: AttentionItem }
  /** A paused job that no listed incident shows. */
  | { readonly job: Job }
);

/** The rows of the first screen, whose number is the sidebar's count. Paused jobs come early, so that none is folded away. */
export function listRows(situation: Situation): readonly Row[] {
  const paused = situation.jobs.filter(({ state }) => state === "paused");
  const hasPaused = ({ parts }: Incident): boolean =>
    parts.some((part) => jobsOf(part, paused).length > 0);
  const shown = situation.incidents.flatMap(({ parts }) =>
    parts.flatMap((part) => jobsOf(part, paused)),
  );
  const items = listAttentionItems(situation);
  const ofItem = (item: AttentionItem): Row => ({ id: item.key, item });
  return [
    ...items.filter(isBlocking).map(ofItem),
    ...paused.filter((job) => !shown.includes(job)).map((job) => ({ id: job.id, job })),
    ...situation.incidents
      .toSorted((one, other) => Number(hasPaused(other)) - Number(hasPaused(one)))
      .map((incident) => ({ id: incident.id, incident })),
    ...items.filter((item) => !isBlocking(item)).map(ofItem),
  ];
}

/** The jobs whose items were selected from a part, here or on any other page. */
export function jobsOf(part: Part, jobs: readonly Job[]): readonly Job[] {
  return jobs.filter(({ filter, action }) => {
    if (part.kind === "retrying") return filter.retrying === part.filter.retrying;
    if (part.kind !== "letters") return filter.failure === part.filter.failure;
    const { work } = parametersOf({ action });
    const isOfCause = (work?.cause?.fingerprint ?? filter.cause) === part.filter.cause;
    return (
      isOfCause &&
      (work === undefined ||
        (work.consumer === part.work.consumer && work.reason === part.work.reason))
    );
  });
}
