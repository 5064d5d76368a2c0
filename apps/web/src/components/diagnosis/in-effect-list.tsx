import type { DiagnosedCause, DiagnosedEffect, Diagnosis } from "@sagascope/core/internal";
import { hiddenText, stepText } from "@sagascope/core/internal/words";
import { useState } from "react";
import { formatCount } from "@/lib/format-number.ts";
import { Chip } from "@/ui/chip.tsx";
import { IdText } from "@/ui/id-text.tsx";
import { JsonInline } from "@/ui/json-view.tsx";
import { RecordLink } from "../saga/record-link.tsx";
import { effectStyle } from "../saga/step-styles.ts";
import { pathText } from "./cause-words.ts";
import { ItemData } from "./item-data.tsx";

/** Only a `forEach` of many items has more, and they would push the steps off the screen. */
const SHOWN_AT_FIRST = 12;
/** A longer list shortens the keys that nobody has to look up, so that each step takes one line. */
const WHOLE_KEYS_MAX = 4;
const KEY_LENGTH_MAX = 36;

type EffectsProps = Pick<Diagnosis, "inEffect" | "inEffectCount" | "causes">;

/** The steps of a family that are or may be in effect: those in doubt, and then the latest first. */
export function InEffectList(props: EffectsProps & Pick<Diagnosis, "hiddenMachines">) {
  const { inEffect, hiddenMachines } = props;
  if (hiddenMachines === undefined) return <Effects {...props} />;
  return (
    <>
      {inEffect.length > 0 && <Effects {...props} />}
      <p className="py-1 text-12 text-ink-2 wrap-anywhere">{hiddenText(hiddenMachines)}</p>
    </>
  );
}

function Effects({ inEffect, inEffectCount, causes }: EffectsProps) {
  const [showsAll, setShowsAll] = useState(false);
  if (inEffect.length === 0) return <div className="text-ink-2">Nothing.</div>;
  const ordered = [
    ...inEffect.filter((one) => one.disposition !== "applied"),
    ...inEffect.filter((one) => one.disposition === "applied").toReversed(),
  ];
  const tops = [...inEffect, ...causes].flatMap(({ path }) => path.slice(0, 1));
  const hasSeveralSagas = new Set(tops.map(({ machineId }) => machineId)).size > 1;
  const shown = showsAll ? ordered : ordered.slice(0, SHOWN_AT_FIRST);
  return (
    <>
      <ul aria-label="Still in effect" className="grid grid-cols-1 gap-1">
        {shown.map((one) => (
          <Row
            key={`${one.subject} ${one.key ?? stepText(one)}`}
            effect={one}
            namesSaga={hasSeveralSagas || one.path.length > 1}
            isPending={causes.some((cause) => isPendingAt(cause, one))}
            isBrief={shown.length > WHOLE_KEYS_MAX && one.disposition === "applied"}
          />
        ))}
      </ul>
      {shown.length < inEffect.length && (
        <button
          type="button"
          className="link mt-1 min-h-6 text-12"
          onClick={() => setShowsAll(true)}
        >
          Show all {formatCount(inEffectCount)}
        </button>
      )}
      {shown.length === inEffect.length && inEffectCount > inEffect.length && (
        <div className="mt-1 text-12 text-ink-2">
          The step list has the other {formatCount(inEffectCount - inEffect.length)}.
        </div>
      )}
    </>
  );
}

function isPendingAt({ at, problem }: DiagnosedCause, effect: DiagnosedEffect): boolean {
  return (
    problem.kind === "pending" &&
    !effect.isSuperseded &&
    at.machineId === effect.machineId &&
    at.subject === effect.subject &&
    stepText(problem) === stepText(effect)
  );
}

function Row(props: {
  readonly effect: DiagnosedEffect;
  readonly namesSaga: boolean;
  readonly isBrief: boolean;
  readonly isPending: boolean;
}) {
  const { effect, namesSaga, isBrief, isPending } = props;
  const { path, key, result, isIrreversible, mayRemain, disposition } = effect;
  const { label, tone, meaning } = effectStyle(
    isPending ? "accepted" : effect.isConfirmed ? "confirmed" : disposition,
    false,
  );
  return (
    <li className="flex flex-wrap items-baseline gap-x-2 text-12 wrap-anywhere">
      <b className="text-13 font-strong">{stepText(effect)}</b>{" "}
      {namesSaga && <span className="text-ink-2">in {pathText(path)}</span>}{" "}
      {disposition !== "applied" && (
        <Chip tone={tone} title={meaning}>
          {label}
        </Chip>
      )}
      {isIrreversible && (
        <span className="text-ink-3">{mayRemain ? "needs" : "has"} no compensation</span>
      )}
      <ItemData path={path.slice(-1)} stepKey={key} />
      {key !== undefined && (
        <IdText
          id={key}
          lengthMax={isBrief ? KEY_LENGTH_MAX : key.length}
          className="break-all text-ink-2"
        />
      )}
      {result !== undefined && (
        <span className="line-clamp-2 min-w-0 *:whitespace-normal!">
          <JsonInline value={result} />
        </span>
      )}
      {effect.record && (
        <RecordLink machineId={effect.machineId} subject={effect.subject} entry={effect} />
      )}
    </li>
  );
}
