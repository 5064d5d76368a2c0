import { useQuery } from "@tanstack/react-query";
import { type RouterOutputs, useTRPC } from "@/trpc/react.tsx";

/** The console's sign-in methods; undefined while loading. */
export function useSignInMethods(): RouterOutputs["welcome"]["ways"] | undefined {
  return useQuery(useTRPC().welcome.ways.queryOptions()).data;
}
