import { paths } from "@/lib/paths.ts";
import { useMe } from "@/trpc/use-me.ts";
import { Link } from "@/ui/link.tsx";
import type { Situation } from "../overview.ts";
import type { LinkedRow } from "./use-linked-row.ts";

/** Says so unless every incident reaches a channel. It is no row, because nothing has gone wrong yet. */
export function CoverageNote({ coverage }: { readonly coverage: Situation["alertCoverage"] }) {
  const mayEdit = useMe().data?.permissions.includes("administer");
  if (coverage === undefined || coverage === "all") return null;
  return (
    <p className="px-1 text-12 text-ink-2 wrap-anywhere">
      No channel would be notified of an incident
      {coverage.length > 0 && ` outside ${coverage.join(", ")}`}.
      {mayEdit && (
        <>
          {" "}
          <Link href={paths.alertChannels()} className="link">
            Create a channel
          </Link>
          , or{" "}
          <Link href={paths.alerts()} className="link">
            add one to a rule
          </Link>{" "}
          with the signal Incidents.
        </>
      )}
    </p>
  );
}

/** For a notification's link whose row was already gone when the page opened. */
export function MissingIncidentNote({ match }: Pick<LinkedRow, "match">) {
  if (match === "exact") return null;
  return (
    <p role="status" className="px-1 text-ink-2">
      {match === "same-step"
        ? "The linked incident has been regrouped, or has ended. The open row is at the same step."
        : "The linked incident is not listed. It has ended, or is hidden from your role."}
    </p>
  );
}
