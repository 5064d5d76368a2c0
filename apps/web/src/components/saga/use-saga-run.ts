import type { SagaRun } from "@/server/reads/sagas/saga-run.ts";
import { useTRPC } from "@/trpc/react.tsx";
import { useLiveQuery } from "@/trpc/use-live-query.ts";

/** A saga's steps, with live updates. A running saga is also polled, because its bars grow with time alone. */
export function useSagaRun(machineId: string, subject: string) {
  return useLiveQuery(
    useTRPC().instances.saga.queryOptions({ machineId, subject }),
    { instances: [`${machineId}/${subject}`], deadLetters: true },
    { intervalMs: 1_000, pollWhile: isMoving },
  );
}

function isMoving(run: SagaRun | null): boolean {
  const children = run?.steps.flatMap((step) => step.children ?? []) ?? [];
  return run?.isActive === true || children.some(({ instance }) => instance?.isActive);
}
