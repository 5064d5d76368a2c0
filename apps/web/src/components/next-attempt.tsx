import { attemptText, type Retry } from "@sagascope/core/internal/status";
import { Time } from "@/ui/time.tsx";

/** What a retry does next, with the time in the user's zone. */
export function NextAttempt({ retry }: { readonly retry: Retry }) {
  return (
    <>
      {attemptText(retry, () => "at ")}
      {retry.nextAt && <Time at={retry.nextAt} />}
    </>
  );
}
