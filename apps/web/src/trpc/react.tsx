"use client";

import { QueryClientProvider } from "@tanstack/react-query";
import {
  createTRPCClient,
  httpBatchLink,
  httpLink,
  httpSubscriptionLink,
  splitLink,
} from "@trpc/client";
import type { inferRouterInputs, inferRouterOutputs } from "@trpc/server";
import { createTRPCContext } from "@trpc/tanstack-react-query";
import { type ReactNode, useState } from "react";
import { fetchWithin } from "@/lib/fetch-within.ts";
import type { AppRouter } from "@/server/trpc/router.ts";
import { LiveProvider } from "./live-provider.tsx";
import { createQueryClient } from "./query-client.ts";
import { wire } from "./wire.ts";

/** `useTRPC()` gives typed options for TanStack Query: `useQuery(trpc.overview.numbers.queryOptions())`. */
export const { useTRPC, useTRPCClient, TRPCProvider } = createTRPCContext<AppRouter>();

export type RouterInputs = inferRouterInputs<AppRouter>;
export type RouterOutputs = inferRouterOutputs<AppRouter>;

const URL_LENGTH_MAX = 4_000; // longer batches are split: some proxies reject URLs of 8,000 characters or more
const BATCH_MAX = 50; // the most calls that the server accepts in one batch
const REQUEST_MS = 600_000; // a document's import, the slowest call, runs several steps of up to two minutes
const ENDPOINT = "/api/trpc";

/** Request options that exempt a slow query from batching, so that it does not delay other queries. */
export const UNBATCHED = { context: { alone: true } } as const;

/** Provides queries, mutations and live updates. */
export function DataProvider({ children }: { readonly children: ReactNode }) {
  const [queryClient] = useState(createQueryClient);
  const [client] = useState(createClient);
  return (
    <QueryClientProvider client={queryClient}>
      <TRPCProvider queryClient={queryClient} trpcClient={client}>
        <LiveProvider client={client}>{children}</LiveProvider>
      </TRPCProvider>
    </QueryClientProvider>
  );
}

function createClient() {
  const fetch = (url: RequestInfo | URL, init?: RequestInit) => fetchWithin(url, init, REQUEST_MS);
  return createTRPCClient<AppRouter>({
    links: [
      splitLink({
        condition: (operation) => operation.type === "subscription",
        true: httpSubscriptionLink({ url: ENDPOINT, transformer: wire }),
        false: splitLink({
          condition: ({ context }) => context.alone === true,
          true: httpLink({ url: ENDPOINT, transformer: wire, fetch }),
          false: httpBatchLink({
            url: ENDPOINT,
            transformer: wire,
            fetch,
            maxURLLength: URL_LENGTH_MAX,
            maxItems: BATCH_MAX,
          }),
        }),
      }),
    ],
  });
}
