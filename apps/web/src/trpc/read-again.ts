import {
  type QueryClient,
  type QueryFilters,
  type QueryKey,
  useQueryClient,
} from "@tanstack/react-query";

/**
 * Refetch a query whose data changed. A fetch already in flight may predate the change, so wait for it and then fetch
 * again. That fetch is not cancelled, because no fetch would ever finish if changes arrived faster than the server
 * responds.
 */
export async function readAgain(queryClient: QueryClient, queryKey: QueryKey): Promise<void> {
  await readAllAgain(queryClient, { queryKey, exact: true });
}

/** Like `readAgain`, for every query that matches a filter. */
export async function readAllAgain(queryClient: QueryClient, filter: QueryFilters): Promise<void> {
  const queries = queryClient.getQueryCache().findAll(filter);
  await Promise.all(queries.map(({ promise }) => promise?.catch(() => {})));
  await queryClient.invalidateQueries(filter, { cancelRefetch: false });
}

/** Returns a function that refetches the matching queries, for a mutation's `onSuccess`. */
export function useReadAgain(...filters: readonly QueryFilters[]): () => Promise<void> {
  const queryClient = useQueryClient();
  return async () => {
    await Promise.all(filters.map((filter) => readAllAgain(queryClient, filter)));
  };
}
