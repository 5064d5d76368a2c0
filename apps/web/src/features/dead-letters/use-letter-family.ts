import type { Diagnosis } from "@sagascope/core/internal";
import { skipToken, useQuery } from "@tanstack/react-query";
import { type RouterOutputs, useTRPC } from "@/trpc/react.tsx";
import { subjectKeyOf } from "@/trpc/subject-key.ts";
import { SUBJECT_CHANGES, SUBJECT_PACE } from "@/trpc/use-diagnosis.ts";
import { useLiveQuery } from "@/trpc/use-live-query.ts";

type Letter = Pick<RouterOutputs["deadLetters"]["get"], "machineId" | "subject" | "instance">;

/** The instance that a dead letter belongs to, seen from the top of its family. */
export interface LetterFamily {
  readonly isLoading: boolean;
  /** Undefined if the dead letter has no instance. */
  readonly root: { readonly machineId: string; readonly subject: string } | undefined;
  readonly diagnosis: Diagnosis | undefined;
}

export function useLetterFamily({ machineId, subject, instance }: Letter): LetterFamily {
  const trpc = useTRPC();
  const key = machineId && instance ? { machineId, subject } : undefined;
  const run = useQuery(trpc.instances.saga.queryOptions(key ?? skipToken));
  const root = run.data?.root ?? (run.isPending ? undefined : key);
  const found = useLiveQuery(
    trpc.subjects.diagnosis.queryOptions(root ? subjectKeyOf(root) : skipToken),
    root ? SUBJECT_CHANGES : {},
    SUBJECT_PACE,
  );
  const own = found.data?.instances.find((one) => one.machineId === root?.machineId);
  const isLoading = key !== undefined && !found.isFetchedAfterMount;
  // A dead letter that does not block its instance is a cause only of the subject.
  const diagnosis = own?.diagnosis.status === "blocked" ? own.diagnosis : found.data?.diagnosis;
  return { isLoading, root, diagnosis: isLoading ? undefined : diagnosis };
}
