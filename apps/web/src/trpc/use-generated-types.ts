import { useQuery } from "@tanstack/react-query";
import { useTRPC } from "./react.tsx";

const NONE: readonly string[] = [];

/** The generated event types that nothing consumes. Undefined while they load, and empty if they cannot be read. */
export function useGeneratedTypes(): readonly string[] | undefined {
  const query = useQuery(useTRPC().asyncapi.generatedTypes.queryOptions());
  return query.isPending ? undefined : (query.data ?? NONE);
}
