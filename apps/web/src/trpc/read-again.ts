import {
  type QueryClient,
  type QueryFilters,
  type QueryKey,
  useQueryClient,
} from "@tanstack/react-query";

/**
 * Read a query again because it changed. A read in flight may be older than the change, so another follows it. It is not cancelled:
 * if changes arrive faster than the server answers, no read would ever finish.
 */
export async function readAgain(queryClient: QueryClient, queryKey: QueryKey): Promise<void> {
  await readAllAgain(queryClient, { queryKey, exact: true });
}

/** The same for every query that matches a filter, such as all under one path. */
export async function readAllAgain(queryClient: QueryClient, filter: QueryFilters): Promise<void> {
  const queries = queryClient.getQueryCache().findAll(filter);
  await Promise.all(queries.map(({ promise }) => promise?.catch(() => {})));
  await queryClient.invalidateQueries(filter, { cancelRefetch: false });
}

/** A function that reads the matching queries again, for a mutation's `onSuccess`. */
export function useReadAgain(...filters: readonly QueryFilters[]): () => Promise<void> {
  const queryClient = useQueryClient();
  return async () => {
    await Promise.all(filters.map((filter) => readAllAgain(queryClient, filter)));
  };
}
