"use client";

import type { UseQueryResult } from "@tanstack/react-query";
import { TRPCClientError } from "@trpc/client";
import { type ReactNode, useEffect, useState } from "react";
import { describeRefusal } from "@/lib/describe-refusal.ts";
import { sentence } from "@/lib/sentence.ts";
import { EmptyState } from "@/ui/empty-state.tsx";
import { ErrorState } from "@/ui/error-state.tsx";
import { LoadingState } from "@/ui/loading-state.tsx";
import { StaleBanner } from "@/ui/stale-banner.tsx";

interface QueryViewProps<Data> {
  readonly query: UseQueryResult<Data, unknown>;
  /** A noun phrase for the data: "dead letters", "the instance". */
  readonly what: string;
  /** A sentence shown with a load error, to warn that data may still exist: "There may be dead letters." */
  readonly consequence: string;
  readonly rows?: number;
  readonly className?: string;
  /**
   * Whether the previous query's data is a subset of the new query's. If so, it stays visible for as long as loading
   * takes.
   */
  readonly grows?: boolean;
  readonly children: (data: Data) => ReactNode;
}

/** How long the previous rows stay while new ones load. Any longer, and users would mistake them for the new ones. */
const PLACEHOLDER_MS = 400;

/**
 * Renders a query's loading state, data or error. If a refetch fails, the old rows stay under a banner: an error is
 * never shown as an empty list. `placeholderData` from another filter or page is shown only briefly.
 */
export function QueryView<Data>(props: QueryViewProps<Data>) {
  const { query, what, consequence, children } = props;
  const isOld = useHeldFor(query.isPlaceholderData && props.grows !== true, PLACEHOLDER_MS);
  if (query.data !== undefined && !isOld) {
    return (
      <>
        {query.isError && (
          <StaleBanner since={new Date(query.dataUpdatedAt)} reason={messageOf(query.error)} />
        )}
        {children(query.data)}
      </>
    );
  }
  if (errorDetails(query.error).code === "NOT_BY_MACHINE") {
    return (
      <EmptyState title="Not available to your role." because="none" className={props.className}>
        Your role is limited to some machines or sources, and cannot see {what}.
      </EmptyState>
    );
  }
  if (query.isError) {
    return (
      <ErrorState
        title={`${sentence(what)} could not be loaded`}
        consequence={`${sentence(messageOf(query.error))}. ${consequence}`}
        className={props.className}
        onRetry={() => void query.refetch()}
        {...errorDetails(query.error)}
      />
    );
  }
  return <LoadingState label={`Loading ${what}`} rows={props.rows} className={props.className} />;
}

/** Whether a condition has held continuously for `ms`. */
function useHeldFor(is: boolean, ms: number): boolean {
  const [lasts, setLasts] = useState(false);
  useEffect(() => {
    if (!is) return;
    const timer = setTimeout(() => setLasts(true), ms);
    return () => {
      clearTimeout(timer);
      setLasts(false);
    };
  }, [is, ms]);
  return is && lasts;
}

/** The query's data, or undefined while it is placeholder data from another filter or page. */
export function currentQueryData<Data>(query: UseQueryResult<Data, unknown>): Data | undefined {
  return query.isPlaceholderData ? undefined : query.data;
}

export function isNotFound(error: unknown): boolean {
  return error instanceof TRPCClientError && error.data?.code === "NOT_FOUND";
}

/** Whether the server responded with this error. If it did not, the request may still have taken effect. */
export function wasAnswered(error: unknown): boolean {
  return error instanceof TRPCClientError && Boolean(error.data);
}

/** A message that is safe to show to users: the server's message, or a note that it did not respond. */
export function messageOf(error: unknown): string {
  return error instanceof TRPCClientError && wasAnswered(error)
    ? describeRefusal(error.message)
    : "the console did not answer";
}

function errorDetails(error: unknown): { readonly code?: string; readonly requestId?: string } {
  if (!(error instanceof TRPCClientError) || !error.data) return {};
  const { reason, code, requestId } = error.data;
  return { code: reason ?? code, requestId };
}
