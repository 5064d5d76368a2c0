// One order, with its charge written in each shape that a step can have.

import type { MachineDefinition } from "../../../packages/core/src/projects/project.ts";
import { sized } from "../../../packages/core/src/testing/fixtures/soak.ts";
import type { DeclareSaga } from "../sagas/forward-shop.ts";

/** The shapes whose timer starts the second round. Only `dunning` also takes a new card meanwhile. */
export const TIMED_ROUNDS = ["pause", "dunning", "child pause"] as const;

/** The shapes in which the charge is that of a second card, after the bank has declined the first. */
export const SECOND_CARDS = [
  "round",
  "child round",
  "fallback",
  "child fallback",
  ...sized<readonly (typeof TIMED_ROUNDS)[number][]>([], TIMED_ROUNDS),
] as const;

/** The shapes of the charge, from the order down. All but the last part run a child saga. */
export const SHAPES = [
  "call",
  "conditional",
  "branch",
  "item",
  "request",
  "child call",
  "child item",
  "child request",
  "item call",
  "child child call",
  ...SECOND_CARDS,
] as const;

export type Shape = (typeof SHAPES)[number];

/** The versions of the order. `moved` charges before the approval, `free` does not charge, `plain` has a plain call, and `strict` has a fallback's steps without `continueOn`. */
export const VERSIONS = ["usual", "moved", "free", "plain", "strict"] as const;

export type Version = (typeof VERSIONS)[number];

/** The options of the steps. Their types depend on the order of the steps, which varies. */
export interface Steps {
  readonly call: object;
  /** The call that precedes a fallback. */
  readonly firstCard: object;
  /** By the innermost part of a shape with rounds. */
  readonly between: Readonly<Record<string, object>>;
  readonly request: object;
  readonly wallet: object;
  readonly ship: object;
  /** Given if the card is charged in only some runs. */
  readonly isDue: (() => boolean) | undefined;
  /** What `isDue` last returned. */
  readonly wasDue: () => boolean;
}

type Builder = { machine(): MachineDefinition } & {
  readonly [Method in "step" | "forEach" | "request" | "parallel" | "waitFor"]: (
    name: string,
    options: object,
  ) => Builder;
};

function isFirstCardRefused({ context }: { readonly context: { failures?: object } }): boolean {
  return "firstCard" in (context.failures ?? {});
}

export function innermostOf(shape: Shape): string {
  return shape.split(" ").at(-1) ?? shape;
}

export function hasSecondCard(shape: Shape): boolean {
  return [...SECOND_CARDS, ...TIMED_ROUNDS].some((one) => one === shape);
}

/** The order's versions, and its child sagas from the outermost to the innermost. */
export function machinesOf(shape: Shape, steps: Steps, declare: DeclareSaga) {
  const { call, firstCard, between, request, isDue } = steps;
  const children: MachineDefinition[] = [];
  const builderOf = (id: string, version = "usual") =>
    declare(id, { version }) as unknown as Builder;

  function chargeOf([part = "", ...inner]: readonly string[]): (saga: Builder) => Builder {
    // The innermost step decides whether the card is charged.
    const isLast = inner.length === 0;
    const when = isLast && (isDue ?? (part === "conditional" && (() => true)));
    const condition = when ? { when } : {};
    let options = call;
    if (!isLast) {
      const child = chargeOf(inner)(builderOf(`payment${inner.length}`)).machine();
      children.unshift(child);
      options = { invoke: child, input: () => ({}) };
    }
    const items = () => (when && !when() ? [] : ["card"]);
    const quote = { invoke: async () => 1, readOnly: true };
    return (saga) => {
      if (part === "request") return saga.request("charge", { ...request, ...condition });
      if (part === "item") return saga.forEach("charge", { ...options, items });
      if (between[part])
        return saga.step("charge", { ...call, ...condition, rounds: 2, between: between[part] });
      if (part === "fallback")
        return saga
          .step("firstCard", { ...firstCard, ...condition, continueOn: "refusal" })
          .step("charge", { ...call, when: isFirstCardRefused });
      if (part === "strict") return saga.step("firstCard", firstCard).step("charge", call);
      if (part !== "branch") return saga.step("charge", { ...options, ...condition });
      return saga.parallel("pay", { charge: { ...options, ...condition }, quote });
    };
  }

  const charge = chargeOf(shape.split(" "));
  const approve = (saga: Builder) => saga.waitFor("approval", { event: "APPROVE" });
  const beginnings: Record<Version, (saga: Builder) => Builder> = {
    usual: (saga) => charge(approve(saga)),
    moved: (saga) => approve(charge(saga)),
    free: approve,
    strict: (saga) => chargeOf(["strict"])(approve(saga)),
    plain: (saga) => chargeOf(["call"])(approve(saga)),
  };
  const orderOf = (version: Version): MachineDefinition =>
    beginnings[version](builderOf("order", version))
      .step("wallet", { ...steps.wallet, when: () => !steps.wasDue() })
      .waitFor("packing", { event: "PACK" })
      .step("ship", steps.ship)
      .waitFor("delivery", { event: "DELIVER", rejectEvent: "RETURN" })
      .machine();
  return { orderOf, children };
}
