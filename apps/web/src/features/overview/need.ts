import type { StateName } from "@/ui/state-table.ts";

/** A problem that needs a person. */
export interface Need {
  readonly key: string;
  readonly state: StateName;
  /** What it concerns; shown in bold. */
  readonly what: string;
  readonly detail: string;
  readonly since: Date | undefined;
  readonly action: { readonly label: string; readonly href: string };
}
