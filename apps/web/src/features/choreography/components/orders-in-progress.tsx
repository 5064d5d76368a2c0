import { useQuery } from "@tanstack/react-query";
import { useState } from "react";
import { paths } from "@/lib/paths.ts";
import { useTRPC } from "@/trpc/react.tsx";
import { Link } from "@/ui/link.tsx";

const REFRESH_MS = 10_000;

/** Links to the paths of a few orders, so that nobody needs to know an id. They stay put while the user is choosing one. */
export function OrdersInProgress() {
  const [isChoosing, setChoosing] = useState(false);
  const { data = [] } = useQuery(
    useTRPC().choreography.inProgress.queryOptions(undefined, {
      refetchInterval: !isChoosing && REFRESH_MS,
    }),
  );
  if (data.length === 0) return null;
  return (
    <nav
      aria-label="Orders in progress"
      className="-my-1.5 flex flex-none flex-wrap items-center gap-x-4 text-12"
      onPointerEnter={() => setChoosing(true)}
      onPointerLeave={() => setChoosing(false)}
      onFocus={() => setChoosing(true)}
      onBlur={() => setChoosing(false)}
    >
      <span className="text-ink-2 max-narrow:w-full">Follow an order in progress:</span>
      {data.map(({ subject, machineId, label }) => (
        <Link
          key={subject}
          href={paths.choreography({ subject, machine: machineId })}
          title={subject}
          className="flex min-h-6 max-w-full items-center gap-1.5"
        >
          <span className="link mono max-w-48 truncate">
            {machineId} {subject}
          </span>{" "}
          <span className="max-w-32 truncate text-ink-3">{label}</span>
        </Link>
      ))}
    </nav>
  );
}
