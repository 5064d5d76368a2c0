import type { Diagnosis, RemainingEffect } from "@sagascope/core/internal";
import { useState } from "react";
import { cx } from "@/lib/cx.ts";
import { formatCount } from "@/lib/format-number.ts";
import { Chip } from "@/ui/chip.tsx";
import { IdText } from "@/ui/id-text.tsx";
import { JsonInline } from "@/ui/json-view.tsx";
import { effectStyle } from "../saga/step-styles.ts";
import { hiddenText, pathText, stepName } from "./cause-words.ts";

const SHOWN_AT_FIRST = 3;

/** The steps of a family that are or may be in effect: those in doubt, and then the latest first. */
export function InEffectList(
  props: Pick<Diagnosis, "inEffect" | "inEffectCount" | "hiddenMachines">,
) {
  const { inEffect, hiddenMachines } = props;
  if (hiddenMachines === undefined) return <Effects {...props} />;
  return (
    <>
      {inEffect.length > 0 && <Effects {...props} />}
      <p className="py-1 text-12 text-ink-2 wrap-anywhere">{hiddenText(hiddenMachines)}</p>
    </>
  );
}

function Effects({ inEffect, inEffectCount }: Pick<Diagnosis, "inEffect" | "inEffectCount">) {
  const [showsAll, setShowsAll] = useState(false);
  if (inEffect.length === 0) return <div className="text-ink-2">Nothing.</div>;
  const ordered = [
    ...inEffect.filter((one) => one.disposition !== "applied"),
    ...inEffect.filter((one) => one.disposition === "applied").toReversed(),
  ];
  const shown = showsAll ? ordered : ordered.slice(0, SHOWN_AT_FIRST);
  return (
    <>
      <ul aria-label="Still in effect" className="grid grid-cols-1 gap-1.5">
        {shown.map((one, at) => (
          <Row
            key={`${one.subject} ${one.key ?? stepName(one)}`}
            effect={one}
            className={cx(!showsAll && at >= 2 && "max-narrow:hidden")}
          />
        ))}
      </ul>
      {!showsAll && inEffect.length > 2 && (
        <button
          type="button"
          className={cx(
            "link mt-1 min-h-6 text-12",
            inEffect.length <= SHOWN_AT_FIRST && "narrow:hidden",
          )}
          onClick={() => setShowsAll(true)}
        >
          Show all {formatCount(inEffectCount)}
        </button>
      )}
      {showsAll && inEffectCount > inEffect.length && (
        <div className="mt-1 text-12 text-ink-2">
          The step list has the other {formatCount(inEffectCount - inEffect.length)}.
        </div>
      )}
    </>
  );
}

function Row({
  effect,
  className,
}: {
  readonly effect: RemainingEffect;
  readonly className: string;
}) {
  const { path, key, result, isIrreversible, disposition } = effect;
  const { label, tone, meaning } = effectStyle(disposition, false);
  return (
    <li className={cx("text-12 wrap-anywhere", className)}>
      <div className="flex flex-wrap items-center gap-x-2">
        <b className="text-13 font-strong">{stepName(effect)}</b>{" "}
        {path.length > 1 && <span className="text-ink-2">in {pathText(path)}</span>}{" "}
        {disposition !== "applied" && (
          <Chip tone={tone} title={meaning}>
            {label}
          </Chip>
        )}
        {isIrreversible && <span className="text-ink-3">has no compensation</span>}
      </div>
      <div className="flex flex-wrap items-baseline gap-x-2.5">
        {key !== undefined && (
          <IdText id={key} lengthMax={key.length} className="break-all text-ink-2" />
        )}
        {result !== undefined && (
          <span className="line-clamp-2 min-w-0 *:whitespace-normal!">
            <JsonInline value={result} />
          </span>
        )}
      </div>
    </li>
  );
}
