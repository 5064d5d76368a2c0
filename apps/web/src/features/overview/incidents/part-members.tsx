import { skipToken, useQuery } from "@tanstack/react-query";
import { formatCount } from "@/lib/format-number.ts";
import { paths } from "@/lib/paths.ts";
import { useTRPC } from "@/trpc/react.tsx";
import { useLiveQuery } from "@/trpc/use-live-query.ts";
import { Link } from "@/ui/link.tsx";
import type { Part } from "../overview.ts";
import { OrderLinks } from "./order-links.tsx";
import { describePart } from "./part-choices.ts";

const SHOWN = 6;

const PACE = { intervalMs: 2_000 };
/** Every closed row of a small incident has its own query. */
const SLOW_PACE = { intervalMs: 15_000 };

interface MembersProps {
  readonly part: Part;
  readonly isOfChildren: boolean;
}

/** A part's newest sagas or messages, each with the page on which it can be repaired alone. A child saga is named by its root. */
function useMembers({ part, isOfChildren }: MembersProps, pace = PACE) {
  const trpc = useTRPC();
  const letters = useLiveQuery(
    trpc.deadLetters.list.queryOptions(
      part.kind === "letters" ? { filter: part.filter, limit: SHOWN } : skipToken,
    ),
    part.kind === "letters" ? { deadLetters: true } : {},
    pace,
  );
  const instances = useLiveQuery(
    trpc.instances.list.queryOptions(
      part.kind === "letters" ? skipToken : { filter: part.filter, limit: SHOWN },
    ),
    part.kind === "letters" ? {} : { anyInstance: true },
    pace,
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
  const subjects = members.map(({ subject }) => subject);
  const { data: above } = useQuery(
    trpc.incidents.ancestors.queryOptions(
      isOfChildren && subjects.length > 0
        ? { machineId: part.filter.machine, subjects }
        : skipToken,
    ),
  );
  return members.map((member, at) => {
    const root = above?.[at]?.[0];
    return root
      ? { ...member, ...root, href: paths.instance(root.machineId, root.subject) }
      : member;
  });
}

/** The orders of a small part, to follow its count. */
export function PartOrders(props: MembersProps) {
  return <OrderLinks orders={useMembers(props, SLOW_PACE)} />;
}

export function PartMembers(props: MembersProps) {
  const { part } = props;
  const members = useMembers(props);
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

/** The largest causes of a fold, each linked to its own list. */
export function PartCauses({ part }: { readonly part: Part }) {
  if (part.fold === undefined) return null;
  const { causes, causeCount } = part.fold;
  return (
    <ul
      aria-label="Causes"
      className="grid grid-cols-1 gap-x-5 px-5 pb-3 text-12 leading-6 drawer:grid-cols-2"
    >
      {causes.map(({ fingerprint, error, count }) => (
        <li key={fingerprint} className="flex gap-2">
          <b className="font-strong">{formatCount(count)}</b>
          <Link href={describePart(part, fingerprint).href} title={error} className="link truncate">
            {error}
          </Link>
        </li>
      ))}
      {causeCount > causes.length && (
        <li className="flex">
          <Link href={describePart(part).href} className="link">
            All {formatCount(causeCount)} causes
          </Link>
        </li>
      )}
    </ul>
  );
}
