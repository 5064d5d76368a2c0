import type { PathLevel } from "@sagascope/core/internal";
import { type Outline, stepText } from "@sagascope/core/internal/words";
import { Fragment } from "react";
import { paths } from "@/lib/paths.ts";
import { Link } from "@/ui/link.tsx";

/** What follows a cause's lead: one line for each instance of its chain, and the remaining sentences. */
export function CauseOutline({ detail, hops, notes }: Omit<Outline, "lead">) {
  return (
    <>
      {detail && <p className="text-13 text-ink-2 wrap-anywhere">{detail}</p>}
      {hops.length > 0 && (
        <ol aria-label="Chain" className="my-1 grid gap-0.5 border-l-2 border-line pl-2.5 text-13">
          {hops.map(({ at, name, text }) => (
            <li key={`${at.machineId} ${at.subject}`} className="wrap-anywhere">
              {at.isStarted ? (
                <Link href={paths.instance(at.machineId, at.subject)} className="link">
                  {name}
                </Link>
              ) : (
                name
              )}
              {text.slice(name.length)}
            </li>
          ))}
        </ol>
      )}
      {notes && <p className="text-13 text-ink-2 wrap-anywhere">{notes}</p>}
    </>
  );
}

/** `order › shipment[1] › customs`, with a link to each saga. */
export function FamilyPath({ path }: { readonly path: readonly PathLevel[] }) {
  return (
    <span>
      {path.map(({ machineId, subject }, depth) => (
        <Fragment key={`${machineId} ${subject}`}>
          {depth > 0 && " › "}
          <Link href={paths.instance(machineId, subject)} className="link">
            {stepText({ step: machineId, item: path[depth - 1]?.item })}
          </Link>
        </Fragment>
      ))}
    </span>
  );
}
