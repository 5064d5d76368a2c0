import type { RouterOutputs } from "@/trpc/react.tsx";

export type Overview = Omit<
  RouterOutputs["overview"]["get"],
  "range" | "totalsAgeMaxMs" | "hasOnlySources" | "hasInstances"
>;

/** Everything that may need a person. */
export type Situation = RouterOutputs["incidents"]["list"] & {
  readonly approvalsPending?: number;
  readonly approvalsUnused?: number;
};
export type Incident = Situation["incidents"][number];
export type Part = Incident["parts"][number];
