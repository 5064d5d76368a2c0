import { skipToken, useQuery } from "@tanstack/react-query";
import { formatPlural } from "@/lib/format-number.ts";
import { paths } from "@/lib/paths.ts";
import { useTRPC } from "@/trpc/react.tsx";
import { Link } from "@/ui/link.tsx";

const REFRESH_MS = 60_000;

/** How many observed orders are quiet. It is 0 for a limited role, which has no services. */
export function useQuietCount(): number {
  const trpc = useTRPC();
  // The console's frame keeps these counts current.
  const { data: counts } = useQuery(trpc.shell.counts.queryOptions(undefined, { enabled: false }));
  const { data } = useQuery(
    trpc.choreography.quiet.queryOptions(counts?.hasServices ? undefined : skipToken, {
      refetchInterval: REFRESH_MS,
    }),
  );
  return data?.groups.reduce((sum, { count }) => sum + count, 0) ?? 0;
}

/** For quiet orders that are too few for an incident, such as one whose message was lost. */
export function QuietNote({ count }: { readonly count: number }) {
  if (count === 0) return null;
  return (
    <p className="rounded-3 bg-amber-tint px-3.5 py-2.5">
      <Link href={paths.choreography({ quiet: 1 })} className="link font-strong">
        {formatPlural(count, "order")} {count === 1 ? "has" : "have"} gone quiet
      </Link>{" "}
      where similar orders went on. Too few recent orders are affected to raise an incident.
    </p>
  );
}
