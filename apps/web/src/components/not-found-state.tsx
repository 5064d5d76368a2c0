import type { ReactNode } from "react";
import { useMe } from "@/trpc/use-me.ts";
import { EmptyState } from "@/ui/empty-state.tsx";

/** Says that something does not exist, unless it may only be hidden from the user's role. */
export function NotFoundState(props: {
  readonly title: string;
  /** The machine to which it would belong, if that is known. */
  readonly machineId?: string;
  readonly action?: ReactNode;
  readonly children?: ReactNode;
}) {
  const { machineId, ...state } = props;
  const machines = useMe().data?.machines;
  if (machines === undefined || machines.some((one) => one === machineId))
    return <EmptyState {...state} because="filtered" />;
  return (
    <EmptyState title="Nothing was found." because="filtered" action={state.action}>
      It does not exist, or your role cannot see it.
    </EmptyState>
  );
}
