import { SHOWN_STATUS_TEXTS, STATUS_TEXTS } from "@sagascope/core/internal/status";
import type { ReactNode } from "react";
import { type ChartRange, RANGE_WORDS } from "@/lib/chart-range.ts";
import { cx } from "@/lib/cx.ts";
import { formatAge, formatDuration } from "@/lib/format-duration.ts";
import { formatCount, formatPercent, formatPlural } from "@/lib/format-number.ts";
import { paths } from "@/lib/paths.ts";
import { Card } from "@/ui/card.tsx";
import { Sparkline } from "@/ui/sparkline.tsx";
import { Stat } from "@/ui/stat.tsx";
import { type StateName, stateStyle, TONE_TEXT } from "@/ui/state-table.ts";
import type { Overview } from "../overview.ts";

/** The totals, each linked to its list. */
export function TotalsCard({
  overview,
  range,
}: {
  readonly overview: Overview;
  readonly range: ChartRange;
}) {
  const { inFlight, completed, compensated, stuck, overdue, letters, retrying, at } = overview;
  const { effectRemains } = overview;
  const span = RANGE_WORDS[range];
  const share = overview.endedCount === 0 ? undefined : compensated.count / overview.endedCount;
  return (
    <Card
      label="Numbers"
      className={cx(
        "grid flex-none grid-cols-2 overflow-hidden *:shadow-[1px_0_var(--line),0_1px_var(--line)] gap-px",
        effectRemains > 0
          ? "drawer:grid-cols-5"
          : "narrow:grid-cols-3 drawer:grid-cols-[repeat(9,auto)] max-narrow:*:last:col-span-2",
      )}
    >
      <Stat
        state="active"
        label="In flight"
        value={formatCount(inFlight.count)}
        detail={`${formatCount(inFlight.started)} started in ${span}`}
        href={paths.instances({ status: "active" })}
        trend={trendOf("active", inFlight.trend)}
      />
      <Stat
        state="retrying"
        label="Retrying"
        value={`${formatCount(retrying.instanceCount)}${retrying.isTruncated ? "+" : ""}`}
        detail={
          retrying.groupCount > 0 ? formatPlural(retrying.groupCount, "group") : "none retrying"
        }
        href={paths.retrying()}
      />
      <Stat
        state="done"
        label="Completed"
        value={formatCount(completed.count)}
        detail={`in ${span}`}
        href={paths.instances({ is: "completed", ended: range })}
        trend={trendOf("visited", completed.trend)}
      />
      <Stat
        state="compensated"
        label="Compensated"
        value={formatCount(compensated.count)}
        detail={
          share === undefined
            ? `none ended in ${span}`
            : `in ${span}, ${formatPercent(share)} of ended`
        }
        href={paths.instances({ is: "compensated", ended: range })}
        trend={trendOf("compensated", compensated.trend)}
      />
      {effectRemains > 0 && (
        <Stat
          state="compensated"
          label="Effect remains"
          definition={SHOWN_STATUS_TEXTS.effect_remains.meaning}
          value={formatCount(effectRemains)}
          detail={`in ${span}`}
          href={paths.instances({ is: "effect_remains", ended: range })}
        />
      )}
      <UnknownOutcomes unresolved={overview.unresolved} />
      <Stat
        state="failed"
        label="Failed"
        definition={STATUS_TEXTS.failed.meaning}
        value={formatCount(overview.unresolved.failed)}
        detail="not resumed"
        href={paths.instances({ is: "failed" })}
      />
      <Stat
        state="stuck"
        label="Stuck"
        definition={`When an instance is stuck: ${STATUS_TEXTS.stuck.meaning}`}
        value={formatCount(stuck.count)}
        detail={
          stuck.oldestAt
            ? `oldest ${formatAge(at.getTime() - stuck.oldestAt.getTime())}`
            : "none stuck"
        }
        href={paths.instances({ is: "stuck" })}
      />
      <Stat
        state="overdue"
        label="Overdue"
        value={formatCount(overdue.count)}
        detail={overdue.count > 0 ? `by up to ${formatDuration(overdue.byMs)}` : "none overdue"}
        href={paths.instances({ is: "overdue" })}
      />
      <Stat
        state="dead"
        label="Dead letters"
        value={formatCount(letters.count)}
        detail={letters.count > 0 ? formatPlural(overview.causeCount, "cause") : "none open"}
        href={paths.deadLetters()}
        trend={trendOf("dead", letters.trend)}
      />
    </Card>
  );
}

/** Counts and links to the dead letters if the list of the status Outcome unknown would omit some of the instances. */
function UnknownOutcomes({ unresolved }: Pick<Overview, "unresolved">) {
  const { outcomeUnknown, unknownInOtherStatus: others, unknownCalls } = unresolved;
  return (
    <Stat
      state="dead"
      label="Outcome unknown"
      definition="A call may have taken effect and was not compensated. This includes calls that a completed saga tolerated."
      value={formatCount(others > 0 ? unknownCalls : outcomeUnknown)}
      detail={others > 0 ? `unresolved ${unknownCalls === 1 ? "call" : "calls"}` : "unresolved"}
      href={
        others > 0
          ? paths.deadLetters({ reason: "unknown_outcome" })
          : paths.instances({ is: "outcome_unknown" })
      }
    />
  );
}

function trendOf(state: StateName, values: readonly number[]): ReactNode {
  return <Sparkline values={values} from={0} className={TONE_TEXT[stateStyle(state).tone]} />;
}
