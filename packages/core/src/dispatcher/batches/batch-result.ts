import type { OpenSpan } from "../../kernel/tracing.ts";
import type { Plan } from "../planning/plan.ts";
import type { Work } from "./work.ts";

/** What became of one piece of work in the store. */
export type BatchResult =
  | {
      readonly kind: "committed";
      readonly work: Work;
      readonly plan: Plan;
      /** Begun before it was planned; absent while nobody traces. */
      readonly span?: OpenSpan;
    }
  /** Not run here or now; nothing was written. */
  | {
      readonly kind: "held";
      readonly work: Work;
      readonly why: string;
      /** This worker lacks the code for it. */
      readonly isElsewhere?: true;
    }
  /** Somebody else ended it first. */
  | { readonly kind: "gone"; readonly work: Work };
