import { skipToken } from "@tanstack/react-query";
import { formatCount } from "@/lib/format-number.ts";
import { paths } from "@/lib/paths.ts";
import { useTRPC } from "@/trpc/react.tsx";
import { useLiveQuery } from "@/trpc/use-live-query.ts";
import { Link } from "@/ui/link.tsx";
import type { Part } from "../overview.ts";
import { describePart } from "./part-choices.ts";

const SHOWN = 6;

const PACE = { intervalMs: 2_000 };

/** A part's newest sagas or messages, each linked to the page on which it can be repaired alone. */
export function PartMembers({ part }: { readonly part: Part }) {
  const trpc = useTRPC();
  const letters = useLiveQuery(
    trpc.deadLetters.list.queryOptions(
      part.kind === "letters" ? { filter: part.filter, limit: SHOWN } : skipToken,
    ),
    part.kind === "letters" ? { deadLetters: true } : {},
    PACE,
  );
  const instances = useLiveQuery(
    trpc.instances.list.queryOptions(
      part.kind === "letters" ? skipToken : { filter: part.filter, limit: SHOWN },
    ),
    part.kind === "letters" ? {} : { anyInstance: true },
    PACE,
  );
  const isOfSagas = part.kind !== "letters" || part.work.step !== undefined;
  const members = [
    ...(letters.data?.rows ?? []).map(({ id, subject }) => ({
      id,
      subject: subject || id,
      href: isOfSagas ? paths.instance(part.filter.machine, subject) : paths.deadLetter(id),
    })),
    ...(instances.data?.rows ?? []).map(({ machineId, subject }) => ({
      id: subject,
      subject,
      href: paths.instance(machineId, subject),
    })),
  ];
  return (
    <ul aria-label="Affected" className="flex min-h-6 flex-wrap items-center gap-x-3 text-12">
      {members.map(({ id, subject, href }) => (
        <li key={id} className="min-w-0">
          <Link
            href={href}
            title={subject}
            className="link mono line-clamp-2 leading-6 wrap-anywhere"
          >
            {subject}
          </Link>
        </li>
      ))}
      {part.count > members.length && (
        <li>
          <Link href={describePart(part).href} className="link inline-block py-0.5">
            All {formatCount(part.count)}
          </Link>
        </li>
      )}
    </ul>
  );
}
