import type { Answer } from "./answer.ts";
import type { Company, Order } from "./company.ts";
import type { EndingTruth } from "./endings.ts";
import type { Verdict } from "./judge.ts";
import type { Variant } from "./styles.ts";
import type { Truth } from "./truth.ts";

/** One judged answer. */
export interface Hearing extends Verdict {
  readonly company: Company;
  readonly variant: Variant;
  readonly order: Order;
  /** 0 with all faults in place, and one more after each round of repairs. */
  readonly round: number;
  readonly truth: Truth;
  readonly answer: Answer;
  /** Set for one of the further orders, which has ended. */
  readonly ending?: EndingTruth;
}
