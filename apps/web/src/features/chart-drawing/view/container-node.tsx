"use client";

import { cx } from "../../../lib/cx.ts";
import { Glyph } from "../../../ui/glyph.tsx";
import { StateOutline } from "../../../ui/state-outline.tsx";
import { stateStyle, TONE_TEXT } from "../../../ui/state-table.ts";
import type { PlacedNode } from "../layout/chart-layout.ts";
import type { StateMark } from "../marks/chart-marks.ts";
import type { Difference } from "../marks/difference.ts";
import { DeadBadge } from "./dead-badge.tsx";
import { DifferenceBadge } from "./difference-badge.tsx";
import { TimerPill } from "./timer-pill.tsx";

const NAMES = { blue: "text-blue", violet: "text-violet", amber: "text-amber" } as const;
const RADIUS = 10;

/** The colour of an active container; `undefined` for an inactive one. */
function containerHue(mark: StateMark | undefined): keyof typeof NAMES | undefined {
  if (!mark) return undefined;
  const appearance = stateStyle(mark.mark);
  return appearance.token &&
    (appearance.tone === "blue" || appearance.tone === "violet" || appearance.tone === "amber")
    ? appearance.tone
    : undefined;
}

/**
 * A compound or parallel state, with its name at the top left. It uses the same outlines and icons as leaf states, so
 * that colour is never the only indicator. A region has no outline, only the icon beside its name.
 */
export function ContainerNode(props: {
  readonly node: PlacedNode;
  readonly mark?: StateMark;
  readonly difference?: Difference;
}) {
  const { node, mark, difference } = props;
  const { width, height } = node.box;
  const name = mark?.mark ?? "rest";
  const appearance = stateStyle(name);
  const hue = containerHue(mark);
  return (
    <div className="relative" style={{ width, height }}>
      {!node.isRegion && (
        <StateOutline
          outline={appearance.outline}
          width={width}
          height={height}
          radius={RADIUS}
          double={appearance.double === true}
          className={cx("container-outline", difference && `cd-${difference}`)}
        />
      )}
      <div
        className={cx(
          "relative flex max-w-full items-center gap-1.5 truncate px-3.5 leading-4",
          node.isRegion ? "pt-1.5 text-11 text-ink-3" : "pt-2.5 text-11 font-semibold",
          !node.isRegion &&
            (hue ? NAMES[hue] : name === "unreachable" ? "text-ink-3" : "text-ink-2"),
        )}
      >
        {name !== "rest" && (
          <Glyph
            name={appearance.glyph}
            size="xs"
            className={cx("flex-none", TONE_TEXT[appearance.tone])}
          />
        )}
        {node.name}
        {!node.isRegion && <ContainerFact node={node} mark={mark} />}
      </div>
      {difference && <DifferenceBadge difference={difference} of="container" />}
      {mark?.badge === "dead" && <DeadBadge possible={name === "possible"} />}
      {mark?.timer?.running && <TimerPill timer={mark.timer} className="right-3.5" />}
    </div>
  );
}

function ContainerFact({ node, mark }: { readonly node: PlacedNode; readonly mark?: StateMark }) {
  const facts = [
    node.kind === "parallel" ? `${node.children.length} regions` : undefined,
    mark?.visits && mark.visits > 1 ? `${mark.visits}×` : undefined,
    ...node.services,
  ].filter(Boolean);
  return <span className="text-11 font-normal text-ink-3">{facts.join(", ")}</span>;
}
