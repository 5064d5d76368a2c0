import { QueryClient, QueryClientProvider } from "@tanstack/react-query";
import { render, waitFor } from "@testing-library/react";
import { createTRPCClient, TRPCClientError, type TRPCLink } from "@trpc/client";
import { observable } from "@trpc/server/observable";
import type { ReactNode } from "react";
import { expect } from "vitest";
import type { LiveNotification } from "@/server/live/live-filter.ts";
import type { AppRouter } from "@/server/trpc/router.ts";
import { LiveProvider } from "../live-provider.tsx";
import { TRPCProvider } from "../react.tsx";

/** Mock responses by procedure path. A procedure that is not listed returns undefined. */
export type Answers = Readonly<Record<string, (input: never) => unknown>>;

/** Return this from a mock to leave the request pending forever. */
export const NEVER_RESPONDS = Symbol("silence");

export interface Call {
  readonly path: string;
  readonly input: unknown;
}

const NO_NOTIFICATION: LiveNotification = {
  everything: false,
  again: false,
  anyInstance: false,
  anyCorrelation: false,
  instances: [],
  correlations: [],
  commands: [],
  deadLetters: false,
  audit: false,
  workers: false,
  resync: false,
};

/** A tRPC server error, to throw from a mock in `Answers`. */
export function refusal(
  code: "FORBIDDEN" | "INTERNAL_SERVER_ERROR" | "BAD_REQUEST",
  message: string,
) {
  const data = { code, requestId: "r-1", reason: undefined };
  return TRPCClientError.from({ error: { code: -32000, message, data } } as never);
}

/** Render against a mock tRPC server, and record its calls. */
export function renderWithMockServer(children: ReactNode, answers: Answers, staleTime = 0) {
  const calls: Call[] = [];
  const streams = new Set<(data: unknown) => void>();
  const link: TRPCLink<AppRouter> =
    () =>
    ({ op: { type, path, input } }) =>
      observable((observer) => {
        if (type === "subscription") {
          const emit = (data: unknown) =>
            observer.next({ result: { type: "data", data } } as never);
          streams.add(emit);
          return () => streams.delete(emit);
        }
        calls.push({ path, input });
        try {
          const data = answers[path]?.(input as never);
          if (data === NEVER_RESPONDS) return;
          observer.next({ result: { data } });
          observer.complete();
        } catch (error) {
          observer.error(error as TRPCClientError<AppRouter>);
        }
      });
  const client = createTRPCClient<AppRouter>({ links: [link] });
  const queryClient = new QueryClient({ defaultOptions: { queries: { retry: false, staleTime } } });
  const within = (drawn: ReactNode) => (
    <QueryClientProvider client={queryClient}>
      <TRPCProvider queryClient={queryClient} trpcClient={client}>
        <LiveProvider client={client}>{drawn}</LiveProvider>
      </TRPCProvider>
    </QueryClientProvider>
  );
  const { rerender } = render(within(children));
  return {
    /** Render another element against the same mock server. */
    draw: (drawn: ReactNode) => rerender(within(drawn)),
    calls,
    callsOf: (path: string) => calls.filter((call) => call.path === path),
    /** Send a change notification, once the page has subscribed. */
    hint: async (notification: Partial<LiveNotification>) => {
      await waitFor(() => expect(streams.size).toBeGreaterThan(0));
      for (const emit of streams) emit({ id: "1", data: { ...NO_NOTIFICATION, ...notification } });
    },
    readAgain: () => queryClient.invalidateQueries(),
  };
}
