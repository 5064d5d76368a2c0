import { actionWords } from "@sagascope/core/internal/words";
import type { ReactNode } from "react";
import { formatCount, formatPlural } from "@/lib/format-number.ts";
import { useKeys } from "@/lib/keys/use-keys.ts";
import { sentence } from "@/lib/sentence.ts";
import { messageOf } from "@/trpc/query-view.tsx";
import { useTRPC } from "@/trpc/react.tsx";
import { useMutation } from "@/trpc/use-mutation.ts";
import { Button } from "@/ui/button.tsx";
import { Note } from "@/ui/note.tsx";
import { type Purpose, previewOf, purposesFor } from "../bulk-purposes.ts";
import type { LetterFilter } from "../letter-filter.ts";
import type { Chosen } from "../use-chosen.ts";

/** The selection count and bulk actions. Every action first freezes the selection and shows it for review. */
export function BulkActionBar(props: {
  readonly chosen: Chosen | undefined;
  readonly permissions: readonly string[];
  /** Whether the role is limited to machines, and so may select by a filter only if that names one. */
  readonly isLimited: boolean;
  readonly filter: LetterFilter;
  /** The number of dead letters that match the filter. */
  readonly count: number | undefined;
  readonly onFrozen: (selectionId: string) => void;
  readonly children: ReactNode;
}) {
  const { chosen, permissions, isLimited, filter, count, onFrozen, children } = props;
  const trpc = useTRPC();
  const preview = useMutation(
    trpc.replayJobs.preview.mutationOptions({ onSuccess: ({ id }) => onFrozen(id) }),
  );
  const isAny = chosen !== undefined && (chosen.isEverything || chosen.ids.size > 0);
  const freeze = (purpose: Purpose) => {
    if (preview.isPending) return; // ignore a repeated key press
    if (chosen) preview.mutate(previewOf(purpose, filter, chosen));
  };
  const actions = chosen ? purposesFor(filter.state, permissions, isLimited) : [];
  useKeys(
    isAny
      ? actions.map(({ purpose }) => ({
          keys: KEYS[purpose],
          label: `${actionWords(purpose).label} the selection`,
          group: "Lists",
          run: () => freeze(purpose),
        }))
      : [],
  );
  return (
    <div className="sticky bottom-0 z-2 flex-none border-t border-line bg-surface-2">
      {preview.isError && (
        <Note kind="bad" className="mx-3.5 mt-2" title="The selection could not be created.">
          {sentence(messageOf(preview.error))}. Nothing was changed.
        </Note>
      )}
      <div className="flex flex-wrap items-center gap-2 px-3.5 py-2 text-12 leading-6.5 text-ink-3">
        {chosen && (
          <>
            <span role="status" className={isAny ? "font-strong text-ink" : ""}>
              {describeSelection(chosen, count)}
            </span>
            {!chosen.isEverything &&
              count !== undefined &&
              count > 0 &&
              (isLimited && !filter.machine ? (
                <span>Filter by machine to select all</span>
              ) : (
                <button type="button" className="link" onClick={chosen.chooseEverything}>
                  Select all {formatCount(count)} matching
                </button>
              ))}
            {isAny && (
              <button type="button" className="link" onClick={chosen.clear}>
                Clear
              </button>
            )}
          </>
        )}
        {isAny &&
          actions.map(({ purpose }) => (
            <Button
              key={purpose}
              size="sm"
              kind={purpose === "replay" ? "solid" : "plain"}
              disabled={preview.isPending}
              onClick={() => freeze(purpose)}
            >
              {preview.isPending && preview.variables.purpose === purpose
                ? "Freezing…"
                : `${actionWords(purpose).label}…`}
            </Button>
          ))}
        {children}
      </div>
    </div>
  );
}

const KEYS = {
  replay: "r",
  resolve: "v",
  assign: "a",
  archive: "z",
  restore: "z",
} as const satisfies Record<Purpose, string>;

function describeSelection({ isEverything, ids }: Chosen, count: number | undefined): string {
  if (isEverything) {
    const all = count === undefined ? "Everything matching" : `All ${formatCount(count)} matching`;
    return ids.size === 0 ? all : `${all} except ${formatCount(ids.size)}`;
  }
  return ids.size === 0 ? "None selected" : `${formatPlural(ids.size, "dead letter")} selected`;
}
