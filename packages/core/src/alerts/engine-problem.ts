import type { DetailedWait } from "../kernel/service-wait.ts";
import type { DueWork } from "./due-work.ts";
import type { HeldInstances, ListedStall, StalledWork } from "./engine-facts.ts";
import type { Harm } from "./incident-facts.ts";

interface Described {
  readonly key: string;
  /** Problems with the same place share an alert. */
  readonly place: string;
  /** `label`, `name` and `detail` make a sentence: "Source" "billing" "cannot be read". */
  readonly label: string;
  readonly name: string;
  readonly detail: string;
  /** A masked error. */
  readonly error?: string | undefined;
  readonly count: number;
  readonly ageMs?: number | undefined;
  readonly link: { readonly label: string; readonly path: string };
  /** The names to which a rule can be limited. */
  readonly owners: readonly string[];
  /** What an alert reports. Unset while the problem is too recent or too slight for one. */
  readonly harm?: Harm | undefined;
  /** Replaces the advice of its harm. */
  readonly action?: string | undefined;
  /** The kind of the problem that causes this one, which alone is listed and sent. `next-run`: it only waits for a cron job. */
  readonly explainedBy?: EngineProblem["kind"] | "next-run" | undefined;
}

export type EngineProblem = Described &
  (
    | { readonly kind: "overdue" | "loss" }
    | { readonly kind: "no-worker"; readonly hasMissedRun?: boolean }
    | { readonly kind: "input"; readonly isUnread: boolean }
    | { readonly kind: "stuck"; readonly state: string }
    | { readonly kind: "refused-step" | "uncompensated-step"; readonly step: string }
    | {
        readonly kind: "overdue-state";
        readonly state: string;
        /** A few of them. Alerts leave them out, because erasure cannot reach a sent notification. */
        readonly subjects: readonly string[];
      }
    | { readonly kind: "stalled"; readonly stalled: StalledWork }
    | { readonly kind: "stalled-orders"; readonly stall: ListedStall }
    | { readonly kind: "held"; readonly held: HeldInstances }
    | {
        readonly kind: "service";
        readonly project: string;
        readonly target: string;
        readonly wait: DetailedWait;
        /** The machine and step names to use in an alert. Unset for a limit or a relay. */
        readonly names?: { readonly saga: string; readonly step: string } | undefined;
      }
    | { readonly kind: "late"; readonly work: DueWork }
  );
