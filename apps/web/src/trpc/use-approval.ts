import { useQuery } from "@tanstack/react-query";
import { isTRPCClientError } from "@trpc/client";
import { useRouter } from "next/navigation";
import { paths } from "@/lib/paths.ts";
import { useTRPC } from "./react.tsx";

/** Overrides for a form that starts a real bulk job or an erasure, when a second person must approve it. */
export interface ApprovalForm {
  /** Replaces the label of its button. */
  readonly label: string | undefined;
  /** Added to its input, so that a button that says "Request approval" never starts anything. */
  readonly input: { readonly requestOnly?: true };
  /** Opens the list of requests once the request is stored. */
  readonly onError: (error: unknown) => void;
  /** A stored request is not a failure. */
  readonly failureOf: <Failure>(error: Failure | null) => Failure | null;
}

export function useApproval(): ApprovalForm {
  const router = useRouter();
  const isRequired = useQuery(useTRPC().approvals.required.queryOptions()).data === true;
  return {
    label: isRequired ? "Request approval" : undefined,
    input: isRequired ? { requestOnly: true } : {},
    onError: (error) => {
      if (isRequested(error)) router.push(paths.replayJobs());
    },
    failureOf: (error) => (isRequested(error) ? null : error),
  };
}

function isRequested(error: unknown): boolean {
  return isTRPCClientError(error) && error.data?.reason === "APPROVAL_REQUESTED";
}
