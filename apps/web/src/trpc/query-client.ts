import { MutationCache, QueryCache, QueryClient } from "@tanstack/react-query";
import { TRPCClientError } from "@trpc/client";
import { saveUnsentReason } from "@/lib/unsent-reason.ts";

const STALE_MS = 30_000; // live notifications refetch changed data, so cached data can stay fresh this long
const RETRIES_MAX = 2;

/**
 * Create the query client. It retries only network and server errors; other errors are shown at once, because a retry
 * cannot fix them.
 */
export function createQueryClient(): QueryClient {
  const client: QueryClient = new QueryClient({
    queryCache: new QueryCache({
      onError: (error, { queryKey }) => {
        redirectIfSignedOut(error);
        if (String(queryKey[0]) !== String(SESSION_QUERY_KEY[0]))
          refetchRoleIfForbidden(client, error);
      },
    }),
    mutationCache: new MutationCache({ onError: (error) => refetchRoleIfForbidden(client, error) }),
    defaultOptions: {
      // Send requests even if the browser reports being offline: a console on an internal network is still reachable
      // then. Also, a mutation must fail at once instead of being queued and run whenever the connection returns.
      mutations: { networkMode: "always" },
      queries: {
        networkMode: "always",
        staleTime: STALE_MS,
        refetchOnWindowFocus: "always",
        retry: (failures, error) => failures < RETRIES_MAX && isRetryable(error),
      },
    },
  });
  return client;
}

/** tRPC's query key for `session.me`. */
const SESSION_QUERY_KEY = [["session", "me"]] as const;

/**
 * Refetch the session after a 403, because the user's role may have changed and the page should offer only permitted
 * actions.
 */
function refetchRoleIfForbidden(client: QueryClient, error: unknown): void {
  if (httpStatusOf(error) === 403) void client.invalidateQueries({ queryKey: SESSION_QUERY_KEY });
}

function isRetryable(error: unknown): boolean {
  const status = httpStatusOf(error);
  return status === undefined || status >= 500;
}

/** Redirect to sign-in if the session expired while the page was open. */
function redirectIfSignedOut(error: unknown): void {
  if (httpStatusOf(error) !== 401) return;
  saveUnsentReason();
  const { pathname, search } = window.location;
  window.location.assign(`/sign-in?next=${encodeURIComponent(pathname + search)}`);
}

function httpStatusOf(error: unknown): number | undefined {
  if (!(error instanceof TRPCClientError)) return undefined;
  const status: unknown = error.data?.httpStatus;
  return typeof status === "number" ? status : undefined;
}
