import type { StateName } from "@/ui/state-table.ts";

/** A problem without a repair of its own, such as a missing worker. It is dealt with on another page. */
export interface AttentionItem {
  readonly key: string;
  readonly state: StateName;
  /** Whether it ranks above the incidents, although its state is no failure. */
  readonly isBlocking?: boolean;
  /** The affected thing, shown in bold. */
  readonly what: string;
  readonly detail: string;
  /** All the instances that it is about, if they are few. They follow `detail`. */
  readonly orders?: readonly { readonly subject: string; readonly href: string }[] | undefined;
  /** The time of the next expected change, with its label, such as "next attempt". */
  readonly next?: { readonly label: string; readonly at: Date } | undefined;
  readonly error?: string | undefined;
  /** The service that can be paused or resumed from this row. */
  readonly service?: { readonly project: string; readonly target: string };
  readonly since: Date | undefined;
  readonly action?: { readonly label: string; readonly href: string } | undefined;
}
