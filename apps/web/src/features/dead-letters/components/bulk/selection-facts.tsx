import { workLabel } from "@sagascope/core/internal/sagas";
import { describeLeftOut, type Selection } from "@/components/jobs/bulk-format.ts";
import { formatCount, formatPlural } from "@/lib/format-number.ts";
import { KeyValues } from "@/ui/card.tsx";
import { Note } from "@/ui/note.tsx";
import { Time } from "@/ui/time.tsx";
import { splitTitle } from "../../letter-format.ts";

/** The selection's size, cut-off time and members. The action applies to exactly these dead letters. */
export function SelectionFacts({ selection }: { readonly selection: Selection }) {
  const { letters, subjects, cutOffAt, leftOut } = selection;
  const left = describeLeftOut(leftOut);
  return (
    <>
      <KeyValues
        entries={[
          [
            "selection",
            <span key="s">
              <b className="font-strong">{formatPlural(letters, "dead letter")}</b> of{" "}
              {formatPlural(subjects, "subject")}
            </span>,
          ],
          [
            "cut-off",
            <span key="c">
              <Time at={cutOffAt} />
              <span className="text-ink-3">; dead letters captured later are excluded</span>
            </span>,
          ],
        ]}
      />
      {selection.filter.succeededIn !== undefined && (
        <p className="mt-2 text-12 text-ink-2">
          Only the dead letters that would succeed in the previous dry run.
        </p>
      )}
      {selection.filter.failedIn !== undefined && (
        <p className="mt-2 text-12 text-ink-2">
          Only the open dead letters that failed or were held back in the previous job.
        </p>
      )}
      <LetterNames title="Included" count={letters} named={selection.sample} />
      <LetterNames title="Excluded" count={selection.excludedCount} named={selection.excluded} />
      {left.length > 0 && (
        <Note kind="info" className="mt-2" title="Left out:">
          {left.join("; ")}.
        </Note>
      )}
    </>
  );
}

/** Lists the first dead letters of a set by subject and event type. */
function LetterNames(props: {
  readonly title: string;
  readonly count: number;
  readonly named: Selection["sample"];
}) {
  const { title, count, named } = props;
  if (count === 0) return null;
  return (
    <div className="mt-2 text-12">
      <p className="text-ink-3">
        {title}: {formatCount(count)}
      </p>
      <ul aria-label={title} className="flex flex-wrap gap-x-3.5">
        {named.map(({ id, subject, eventType }) => (
          <li
            key={id}
            className="mono min-w-0 wrap-anywhere"
            title={`${subject}, ${workLabel(eventType)}`}
          >
            {subject || id}
          </li>
        ))}
        {count > named.length && (
          <li className="text-ink-3">and {formatCount(count - named.length)} more</li>
        )}
      </ul>
    </div>
  );
}

/** The selection grouped by cause and machine, most frequent first. */
export function SelectionKinds({ selection }: { readonly selection: Selection }) {
  const { kinds, moreKinds } = selection;
  if (kinds === undefined) {
    return <p className="text-12 text-ink-3">The selection is too large to group by cause.</p>;
  }
  return (
    <ul aria-label="What is selected" className="max-h-40 overflow-y-auto text-12">
      {kinds.map(({ fingerprint, causeTitle, consumer, source, letters }) => (
        <li key={`${fingerprint} ${consumer} ${source}`} className="flex gap-2 py-0.5">
          <span className="min-w-0 flex-1 truncate" title={causeTitle}>
            {splitTitle(causeTitle).text}{" "}
            <span className="mono text-ink-3">
              {consumer}
              {source === "state" && ", chart state"}
            </span>
          </span>
          <b className="flex-none font-strong">{formatCount(letters)}</b>
        </li>
      ))}
      {moreKinds && <li className="text-ink-3">There are more causes.</li>}
    </ul>
  );
}
