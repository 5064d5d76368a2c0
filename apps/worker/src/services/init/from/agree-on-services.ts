import { guessFinalTypes, withFinalTypes } from "./guess-final-types.ts";
import type { IdFields } from "./guess-order-id.ts";
import { guessPairs, withPairs } from "./guess-services.ts";
import type { Plan } from "./plan.ts";
import { literal } from "./render-config.ts";
import { shown } from "./report-text.ts";

interface Dialogue {
  note(text: string): void;
  /** Resolves to undefined without a terminal. */
  ask(question: string): Promise<string | undefined>;
}

/**
 * Show which sender and receiver seem to be one service, and which types seem to end an order. A wrong final type would
 * hide stuck orders, so those are written only if the user says yes.
 */
export async function agreeOnServices(
  guessed: Plan,
  ids: IdFields,
  { note, ask }: Dialogue,
): Promise<Plan> {
  let plan = guessed;
  const pairs = guessPairs(plan);
  if (pairs.length > 0) {
    const lines = pairs.map(
      ({ name, observer, receiver }) =>
        `  ${name}  receives from ${shown(receiver.address)}, and sends as ${observer.name}`,
    );
    note(["Services, paired by their names:", ...lines, ""].join("\n"));
    const answer = await ask("Is each of those one service? [Y/n] ");
    if (/^(y|yes|)$/i.test(answer ?? "")) plan = withPairs(plan, pairs);
  }
  const final = withFinalTypes(plan, guessFinalTypes(plan, ids));
  const lines = final.observers.flatMap(({ name, finalTypes }) =>
    finalTypes?.length
      ? `  observer ${name}:  finalTypes: [${finalTypes.map(literal).join(", ")}]`
      : [],
  );
  if (lines.length === 0) return plan;
  note(
    [
      "These types seem to end an order. With finalTypes, such an order is never reported as quiet:",
      ...lines,
      "",
    ].join("\n"),
  );
  const answer = await ask("Does nothing ever follow them, not even a refund? [y/N] ");
  if (/^(y|yes)$/i.test(answer ?? "")) return final;
  note("They were not written. Add those that nothing ever follows.\n");
  return plan;
}
