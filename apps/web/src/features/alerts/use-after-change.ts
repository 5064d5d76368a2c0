import { useTRPC } from "@/trpc/react.tsx";
import { useReadAgain } from "@/trpc/read-again.ts";

/** Returns a mutation callback that refetches all alert queries and then closes the dialog. */
export function useAfterChange(onClose: () => void): () => Promise<void> {
  const trpc = useTRPC();
  const refresh = useReadAgain(trpc.alerts.pathFilter());
  return () => refresh().then(onClose);
}
