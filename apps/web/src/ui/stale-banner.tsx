"use client";

import { formatDuration } from "../lib/format-duration.ts";
import { useNow } from "../lib/use-now.ts";
import { Note } from "./note.tsx";
import { Time } from "./time.tsx";

/** Warns that the page's data is stale, with its age and the reason. The old rows stay below it. */
export function StaleBanner(props: {
  readonly since: Date;
  readonly reason: string;
  readonly className?: string;
}) {
  const now = useNow();
  const ageMs = now ? now.getTime() - props.since.getTime() : 0;
  return (
    <Note
      kind="warn"
      className={props.className}
      title={
        <>
          {/* Screen readers get a fixed timestamp instead of the changing age, because they announce an alert again whenever its text changes. */}
          <span aria-hidden="true">This page is {formatDuration(ageMs)} old.</span>
          <span className="sr-only">
            This page is as of <Time at={props.since} />.
          </span>
        </>
      }
    >
      {props.reason}
    </Note>
  );
}
