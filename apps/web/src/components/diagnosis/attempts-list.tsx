import { useState } from "react";
import { formatCount } from "@/lib/format-number.ts";
import { useTRPC } from "@/trpc/react.tsx";
import { type SubjectKey, subjectKeyOf } from "@/trpc/subject-key.ts";
import { SUBJECT_PACE } from "@/trpc/use-diagnosis.ts";
import { useLiveQuery } from "@/trpc/use-live-query.ts";
import { Time } from "@/ui/time.tsx";

const SHOWN_AT_FIRST = 3;

/** What operators have already done to a subject and its child sagas, latest first. Renders nothing if they have not. */
export function AttemptsList({ className, ...key }: SubjectKey & { readonly className?: string }) {
  const [showsAll, setShowsAll] = useState(false);
  const { data: attempts = [], isError } = useLiveQuery(
    useTRPC().subjects.attempts.queryOptions(subjectKeyOf(key)),
    { audit: true, deadLetters: true },
    { ...SUBJECT_PACE, pollWhile: (found) => found?.some(({ isRunning }) => isRunning) },
  );
  if (attempts.length === 0 && !isError) return null;
  const shown = showsAll ? attempts : attempts.slice(0, SHOWN_AT_FIRST);
  return (
    <section aria-label="Already tried" className={className}>
      <h2 className="py-0.5 text-12 leading-5 font-strong text-ink-2">Already tried</h2>
      {isError && <p className="text-12 text-red">Earlier attempts could not be loaded.</p>}
      <ul className="grid grid-cols-1 gap-1 text-12 wrap-anywhere">
        {shown.map(({ id, at, actor, action, reason, result, hasFailed }) => (
          <li key={id}>
            <b className="font-strong">{action}</b>:{" "}
            <span className={hasFailed ? "text-red" : undefined}>{result}</span>
            <span className="line-clamp-2 text-ink-2">
              {actor}, <Time at={at} />
              {reason && `: “${reason}”`}
            </span>
          </li>
        ))}
      </ul>
      {shown.length < attempts.length && (
        <button type="button" className="link min-h-6 text-12" onClick={() => setShowsAll(true)}>
          Show {formatCount(attempts.length - shown.length)} earlier
        </button>
      )}
    </section>
  );
}
