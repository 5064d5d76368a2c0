import type { SubjectReport } from "@sagascope/core/internal";
import { paths } from "@/lib/paths.ts";
import { Card, CardHeader } from "@/ui/card.tsx";
import { Link } from "@/ui/link.tsx";
import { StatusBadge } from "@/ui/status-badge.tsx";
import { Time } from "@/ui/time.tsx";

/** The subject's state in each machine, ordered by the instances' start times. */
export function PositionsCard({ instances }: Pick<SubjectReport, "instances">) {
  return (
    <Card label="Machines" className="overflow-hidden">
      <CardHeader title="Machines" sub="current state in each" />
      <ul>
        {instances.map(
          ({ machineId, subject, version, displayStatus, states, updatedAt, diagnosis }) => (
            <li key={machineId} className="border-line not-last:border-b">
              <Link
                href={paths.instance(machineId, subject)}
                className="block px-3.5 py-2.5 -outline-offset-2 wrap-anywhere hover:bg-surface-2"
              >
                <span className="flex flex-wrap items-center gap-x-2 gap-y-1">
                  <b className="font-strong">{machineId}</b>
                  <span className="mr-auto text-12 text-ink-3">v{version}</span>
                  <StatusBadge status={displayStatus} />
                </span>
                <span className="mt-0.5 flex flex-wrap items-baseline justify-between gap-x-2 text-12">
                  <span className="mono">{states.join(", ")}</span>
                  <span className="text-ink-3">
                    last step <Time at={updatedAt} show="age" />
                  </span>
                </span>
                {displayStatus !== "completed" && (
                  <span className="mt-1 block text-12 text-ink-2">{diagnosis.summary}</span>
                )}
              </Link>
            </li>
          ),
        )}
      </ul>
    </Card>
  );
}
