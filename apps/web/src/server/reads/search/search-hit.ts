import type { DisplayStatus } from "@sagascope/core/internal/status";
import type { SearchKind } from "./parse-query.ts";

/** One thing that was found. */
export interface SearchHit {
  readonly kind: SearchKind;
  readonly id: string;
  readonly title: string;
  readonly subtitle: string;
  /** Where it stands in the console. */
  readonly href: string;
  /** Exactly what was typed, or what was meant by it. */
  readonly exact: boolean;
  readonly at: Date | undefined;
  /** Of a subject or an instance. */
  readonly displayStatus?: DisplayStatus;
  /** An instance's phase or `PhaseDetail`. */
  readonly phase?: string;
  /** Why a subject or an instance needs attention. */
  readonly attention?: "letters" | "stuck" | "overdue";
}
