import { effectStyle } from "@/components/saga/step-styles.ts";
import { formatCount } from "@/lib/format-number.ts";
import type { Effect } from "@/server/reads/sagas/saga-run.ts";
import { Chip } from "@/ui/chip.tsx";

export function EffectChip(props: {
  readonly effect: Effect;
  readonly isAbandoned: boolean;
  readonly count?: number | undefined;
}) {
  const { label, tone, meaning } = effectStyle(props.effect, props.isAbandoned);
  return (
    <Chip tone={tone} title={meaning}>
      {label}{" "}
      {props.count !== undefined && <b className="font-semibold">{formatCount(props.count)}</b>}
    </Chip>
  );
}
