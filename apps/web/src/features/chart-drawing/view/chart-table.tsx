"use client";

import type { ChartGraph } from "@sagascope/core/internal/charts";
import { useMemo } from "react";
import { cx } from "../../../lib/cx.ts";
import { formatCountdown } from "../../../lib/format-duration.ts";
import { useTimeZone } from "../../../lib/use-now.ts";
import { StateGlyph } from "../../../ui/chip.tsx";
import { STATES } from "../../../ui/state-table.ts";
import { Table, TableHead, Td, Th, Tr } from "../../../ui/table.tsx";
import { Countdown, Time } from "../../../ui/time.tsx";
import { invokedServiceLabel, transitionLabelText } from "../build/transition-label.ts";
import { type ChartMarks, NO_MARKS, type TransitionMark } from "../marks/chart-marks.ts";
import { DIFFERENCES } from "../marks/difference.ts";
import { formatFact } from "./describe-state.ts";
import { DIFFERENCE_TEXT } from "./difference-badge.tsx";

const MARK_LABELS = {
  visited: "taken",
  failed: "failed",
  compensating: "undone",
  possible: "possible next",
  broken: "threw an error",
  untaken: undefined,
  rest: undefined,
} as const satisfies Record<TransitionMark, string | undefined>;

/** The drawing's information as a table, with one row per state and its transitions. */
export function ChartTable(props: { readonly graph: ChartGraph; readonly marks?: ChartMarks }) {
  const { graph, marks = NO_MARKS } = props;
  const zone = useTimeZone();
  const rows = useMemo(() => graph.states.filter((state) => state.path !== ""), [graph]);
  return (
    <div className="max-h-115 min-h-0 flex-auto overflow-auto">
      <Table caption={`States of ${graph.id}`}>
        <TableHead>
          <Th>State</Th>
          <Th>Status</Th>
          <Th end>Visits</Th>
          <Th>Last</Th>
          <Th>Details</Th>
          <Th>Transitions</Th>
        </TableHead>
        <tbody>
          {rows.map((state) => {
            const mark = marks.states[state.path];
            const difference = marks.differences?.states[state.path];
            const depth = state.path.split(".").length - 1;
            return (
              <Tr key={state.path}>
                <Td style={{ paddingLeft: 14 + depth * 16 }}>
                  <span className="font-strong">{state.name}</span>
                  {difference && (
                    <span className={cx("ml-2", DIFFERENCE_TEXT[difference])}>
                      {DIFFERENCES[difference].label.toLowerCase()}
                    </span>
                  )}
                  {state.invokes.map((invoke) => (
                    <span key={invoke.id} className="mono ml-2 text-ink-3">
                      {invokedServiceLabel(invoke.src, state.name)}
                    </span>
                  ))}
                </Td>
                <Td>
                  {mark && mark.mark !== "rest" ? (
                    <span className="inline-flex items-center gap-1.5">
                      <StateGlyph state={mark.mark} decorative />
                      {STATES[mark.mark].label}
                    </span>
                  ) : (
                    <span className="text-ink-3">{state.kind}</span>
                  )}
                </Td>
                <Td end>{mark?.visits}</Td>
                <Td>{mark?.lastAt && <Time at={mark.lastAt} show="ms" />}</Td>
                <Td>
                  {mark?.fact?.kind === "text" && (
                    <span className="block max-w-72 truncate" title={mark.fact.text}>
                      {formatFact(mark.fact, zone)}
                    </span>
                  )}
                  {mark?.timer?.running &&
                    (mark.timer.asOf ? (
                      <span className="text-teal">
                        {formatCountdown(mark.timer.dueAt.getTime() - mark.timer.asOf.getTime())}
                      </span>
                    ) : (
                      <Countdown dueAt={mark.timer.dueAt} className="text-teal" />
                    ))}
                </Td>
                <Td className="w-full min-w-80 py-1.5 whitespace-normal!">
                  <Exits graph={graph} marks={marks} from={state.path} />
                </Td>
              </Tr>
            );
          })}
        </tbody>
      </Table>
    </div>
  );
}

function Exits(props: {
  readonly graph: ChartGraph;
  readonly marks: ChartMarks;
  readonly from: string;
}) {
  const { graph, marks, from } = props;
  return graph.transitions
    .filter((transition) => transition.from === from)
    .map((transition) => {
      const difference = marks.differences?.transitions[transition.id];
      const markLabel = difference
        ? DIFFERENCES[difference].label.toLowerCase()
        : MARK_LABELS[marks.transitions[transition.id] ?? "rest"];
      return (
        <div key={transition.id} title={transition.event} className="leading-5">
          {transitionLabelText(transition, graph.transitions)}
          <span className="text-ink-3"> → </span>
          {transition.to.join(" and ") || "stays"}
          {markLabel && <span className="text-ink-3">, {markLabel}</span>}
        </div>
      );
    });
}
