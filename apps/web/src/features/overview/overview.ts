import type { RouterOutputs } from "@/trpc/react.tsx";

export type Overview = Omit<
  RouterOutputs["overview"]["get"],
  "range" | "hasOnlySources" | "hasInstances"
> & { readonly approvalsPending?: number };
