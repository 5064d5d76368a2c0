import { useQuery } from "@tanstack/react-query";
import type { ReactNode } from "react";
import { useTRPC } from "@/trpc/react.tsx";
import { subjectKeyOf } from "@/trpc/subject-key.ts";

/**
 * Checkboxes for restarting a failed saga: the user chooses which steps that took effect and have no compensation may run a
 * second time. Renders nothing if there are no such steps.
 */
export function RepeatSteps(props: {
  readonly machineId: string;
  readonly subject: string;
  /** Whether the saga stands for a group, whose other members may have run other steps. */
  readonly isSample?: boolean;
  readonly value: readonly string[];
  readonly onChange: (steps: readonly string[]) => void;
}) {
  const { machineId, subject, isSample = false, value, onChange } = props;
  const trpc = useTRPC();
  const needed = useQuery(trpc.instances.saga.queryOptions({ machineId, subject })).data
    ?.mustRepeat;
  const { data } = useQuery(
    trpc.subjects.diagnosis.queryOptions(subjectKeyOf(props), { enabled: isSample }),
  );
  if (needed === undefined) return null;
  const all = data?.instances.find((one) => one.machineId === machineId)?.failure?.repeatable ?? [];
  const others = isSample ? all.filter((step) => !needed.includes(step)) : [];
  const checkbox = (step: string): ReactNode => (
    <label key={step} className="flex min-h-6 items-center gap-2">
      <input
        type="checkbox"
        checked={value.includes(step)}
        onChange={({ target }) =>
          onChange(target.checked ? [...value, step] : value.filter((one) => one !== step))
        }
      />
      <span className="min-w-0 wrap-anywhere">
        Allow <span className="mono">{step}</span> to run twice
      </span>
    </label>
  );
  return (
    <>
      {needed.length > 0 && (
        <fieldset className="grid gap-1.5">
          <legend className="font-strong">Steps that cannot be undone</legend>
          <p className="text-12 text-ink-2">
            These took effect, or may have, so the restart is refused unless you allow them. Allow a
            step only if running it twice is harmless, as with a lookup.
          </p>
          {needed.map(checkbox)}
        </fieldset>
      )}
      {others.length > 0 && (
        <details>
          <summary className="cursor-pointer text-12 text-ink-2">
            If the dry run refuses a saga because of another step
          </summary>
          <div className="mt-1.5 grid gap-1.5">{others.map(checkbox)}</div>
        </details>
      )}
    </>
  );
}
