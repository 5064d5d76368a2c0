import { useQuery } from "@tanstack/react-query";
import { isTRPCClientError } from "@trpc/client";
import { useRouter } from "next/navigation";
import { paths } from "@/lib/paths.ts";
import { useTRPC } from "./react.tsx";

/** Overrides for a form that starts a real bulk job or an erasure, when a second person must approve it. */
export interface ApprovalForm {
  /** The label for the form's submit button if approval is required; otherwise undefined. */
  readonly label: string | undefined;
  /**
   * Fields to add to the mutation's input, so that a button labelled "Request approval" only stores a request and never
   * starts the operation.
   */
  readonly input: { readonly requestOnly?: true };
  /**
   * The mutation's error handler. The server reports a stored approval request as an error, and this handler then opens
   * the list of requests.
   */
  readonly onError: (error: unknown) => void;
  /** Returns the error to display: null if the error only reports that an approval request was stored. */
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
