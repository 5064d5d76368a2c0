import { useQuery } from "@tanstack/react-query";
import { type RouterOutputs, useTRPC } from "@/trpc/react.tsx";

/** How users sign in to this console; undefined while it loads. */
export function useSignInWays(): RouterOutputs["welcome"]["ways"] | undefined {
  return useQuery(useTRPC().welcome.ways.queryOptions()).data;
}
