import type { RouterOutputs } from "@/trpc/react.tsx";

/** Everything the overview shows. */
export type Overview = Omit<
  RouterOutputs["overview"]["get"],
  "range" | "hasOnlySources" | "hasInstances"
>;
