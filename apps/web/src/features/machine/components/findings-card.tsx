import type { Finding, MachineVerification, VerificationStatus } from "@sagascope/core/internal";
import { useState } from "react";
import { cx } from "@/lib/cx.ts";
import { formatPlural } from "@/lib/format-number.ts";
import { sentence } from "@/lib/sentence.ts";
import { messageOf, QueryView } from "@/trpc/query-view.tsx";
import { Card, CardHeader } from "@/ui/card.tsx";
import { Chip } from "@/ui/chip.tsx";
import { Note } from "@/ui/note.tsx";
import { findingKey } from "../path-marks.ts";
import type { useVerification } from "../use-verification.ts";

const SEVERITIES = {
  silent: { label: "Silent", tone: "red" },
  warning: { label: "Warning", tone: "amber" },
  dead_letter: { label: "Dead letter", tone: "plain" },
} as const;

interface Choice {
  /**
   * Identifies the displayed chart. A finding's path can be drawn only if the displayed chart is the one that was
   * verified.
   */
  readonly structureHash: string;
  readonly selected: string | undefined;
  readonly onSelect: (key: string | undefined) => void;
}

/** The findings of `sagascope verify` for the version of the machine that the workers run. */
export function FindingsCard(
  props: Choice & { readonly verification: ReturnType<typeof useVerification> },
) {
  const { verification, ...choice } = props;
  const { query, requestError } = verification;
  const result = query.data?.status === "done" ? query.data.result : undefined;
  return (
    <Card label="Failure paths">
      <CardHeader title="Failure paths" sub={result && searchText(result)} />
      <QueryView
        query={query}
        what="the findings"
        consequence="Run sagascope verify to get them."
        rows={2}
      >
        {(answer) =>
          answer.status === "done" ? (
            <Findings result={answer.result} {...choice} />
          ) : (
            <p role="status" className="px-3.5 py-3 text-12 text-ink-2">
              {requestError
                ? `The findings could not be requested: ${messageOf(requestError)}`
                : statusText(answer)}
            </p>
          )
        }
      </QueryView>
    </Card>
  );
}

function searchText({ version, states, bounds }: MachineVerification): string {
  const search = bounds.length === 0 ? "complete" : "bounded";
  return `version ${version}, ${search} search of ${formatPlural(states, "state")}`;
}

function statusText(answer: Exclude<VerificationStatus, { status: "done" }>): string {
  if (answer.status === "no_worker")
    return "The findings are unavailable, because no worker of this project is running. Start one, or run sagascope verify.";
  if (answer.status === "failed") return `The findings are unavailable: ${answer.problem}`;
  return "A worker is exploring the failure paths…";
}

function Findings({ result, ...choice }: Choice & { readonly result: MachineVerification }) {
  const { bounds, notes, findings, version } = result;
  const isOtherChart = result.structureHash !== choice.structureHash;
  const [showsAll, setShowsAll] = useState(false);
  // As in `sagascope verify` without `--all`.
  const shown = findings.filter(
    (one) => showsAll || one.severity !== "dead_letter" || findingKey(one) === choice.selected,
  );
  const hidden = findings.length - shown.length;
  return (
    <>
      {(bounds.length > 0 || notes.length > 0 || isOtherChart) && (
        <div className="flex flex-col gap-2 px-3.5 py-3">
          {bounds.length > 0 && (
            <Note kind="warn" title="The search was bounded, so it may have missed findings.">
              {bounds.map((bound) => `${sentence(bound)}.`).join(" ")} On the command line,
              sagascope verify can search further.
            </Note>
          )}
          {isOtherChart && (
            <Note
              kind="info"
              title={`These findings are for version ${version}, which the workers run.`}
            >
              The chart above is another one, so their paths are not drawn on it.
            </Note>
          )}
          {notes.map((note) => (
            <Note key={note} kind="info">
              {sentence(note)}
            </Note>
          ))}
        </div>
      )}
      {shown.length === 0 && (
        <p className="px-3.5 py-3 text-12 text-ink-2">
          No {hidden > 0 && "silent "}findings {hidden > 0 && "or warnings "}in the states that were
          searched.
        </p>
      )}
      <ul>
        {shown.map((finding) => (
          <FindingItem key={findingKey(finding)} finding={finding} {...choice} />
        ))}
      </ul>
      {(hidden > 0 || showsAll) && (
        <div className="border-t border-line px-3.5 py-1.5 text-12">
          <button
            type="button"
            className="link min-h-6 text-left"
            onClick={() => setShowsAll(!showsAll)}
          >
            {showsAll ? "Hide" : "Show"} the findings that end in a dead letter
            {!showsAll && ` (${hidden})`}
          </button>
        </div>
      )}
      <p className="border-t border-line px-3.5 py-1.5 text-11 text-ink-2">
        These are possible paths, not recorded ones. Silent: the chart does not report it. Warning:
        the same, but it may be intended. Select a finding to see its path. For a machine that is
        not a saga, check the path against your services and clients.
      </p>
    </>
  );
}

function FindingItem({ finding, selected, onSelect }: Choice & { readonly finding: Finding }) {
  const { id, severity, message, accepted, path, fix } = finding;
  const key = findingKey(finding);
  const isOpen = key === selected;
  const { label, tone } = SEVERITIES[severity];
  const steps = path.map((step, at) => ({ ...step, number: at + 1 }));
  return (
    <li className={cx("border-t border-line text-12 first:border-t-0", isOpen && "bg-surface-2")}>
      <button
        type="button"
        aria-expanded={isOpen}
        onClick={() => onSelect(isOpen ? undefined : key)}
        className="flex w-full items-baseline gap-2.5 px-3.5 py-2 text-left hover:bg-surface-2"
      >
        <span className="w-20 flex-none">
          <Chip tone={accepted === undefined ? tone : "faint"}>
            {accepted === undefined ? label : "Accepted"}
          </Chip>
        </span>
        <span className="min-w-0 flex-1 wrap-anywhere">{sentence(message)}</span>
        <span className="flex-none text-ink-2">{formatPlural(path.length, "step")}</span>
      </button>
      {isOpen && (
        <div className="flex flex-col gap-1.5 pr-3.5 pb-3 pl-26 wrap-anywhere max-narrow:pl-3.5">
          <ol className="list-decimal pl-5">
            {steps.map(({ number, text, states }) => (
              <li key={number}>
                {text} <span className="mono text-ink-2">→ {states.join(", ")}</span>
              </li>
            ))}
          </ol>
          <p>{accepted === undefined ? `Fix: ${fix}.` : `${label}, and accepted: ${accepted}`}</p>
          <p className="mono text-11 text-ink-2">{id}</p>
        </div>
      )}
    </li>
  );
}
