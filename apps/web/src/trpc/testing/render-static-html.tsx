import { QueryClient, QueryClientProvider } from "@tanstack/react-query";
import { createTRPCClient } from "@trpc/client";
import { createTRPCOptionsProxy, type TRPCOptionsProxy } from "@trpc/tanstack-react-query";
import type { ReactNode } from "react";
import { renderToString } from "react-dom/server";
import type { AppRouter } from "@/server/trpc/router.ts";
import { LiveProvider } from "../live-provider.tsx";
import { TRPCProvider } from "../react.tsx";

/** Seeds the query cache before rendering. */
export type SeedQueryCache = (queryClient: QueryClient, trpc: TRPCOptionsProxy<AppRouter>) => void;

/** Render to an HTML string, as the server would, with a pre-seeded query cache. */
export function renderStaticHtml(children: ReactNode, remember: SeedQueryCache): string {
  const client = createTRPCClient<AppRouter>({ links: [] });
  const queryClient = new QueryClient({ defaultOptions: { queries: { retry: false } } });
  remember(queryClient, createTRPCOptionsProxy<AppRouter>({ client, queryClient }));
  try {
    return renderToString(
      <QueryClientProvider client={queryClient}>
        <TRPCProvider queryClient={queryClient} trpcClient={client}>
          <LiveProvider client={client}>{children}</LiveProvider>
        </TRPCProvider>
      </QueryClientProvider>,
    );
  } finally {
    queryClient.clear();
  }
}

/** Elements that run code, load resources or leave the HTML namespace. */
const ACTIVE =
  /<(script|style|iframe|frame|object|embed|img|base|link|meta|audio|video|foreignobject|math)\b/gi;
const HANDLER = /\s(on[a-z]+|srcdoc)=""/gi;
const ADDRESS = /\s(?:href|src|action|formaction|xlink:href)="([^"]*)"/gi;

/**
 * Find potential script injection in React's output: elements that our pages never render from data, event handler
 * attributes, and URLs that are not local. Data can match only if it escaped its text context, because React encodes
 * `<`, `>` and `"` as entities.
 */
export function findInjectionRisks(html: string): readonly string[] {
  const addresses = [...html.matchAll(ADDRESS)].flatMap(([, address = ""]) =>
    /^(\/(?!\/)|#|\?)/.test(address) ? [] : [`address ${address.slice(0, 80)}`],
  );
  const bare = html.replaceAll(/"[^"]*"/g, '""');
  const tags = [...bare.matchAll(ACTIVE)].map(([, tag]) => `element ${tag}`);
  const handlers = [...bare.matchAll(HANDLER)].map(([, name]) => `attribute ${name}`);
  return [...addresses, ...tags, ...handlers];
}
