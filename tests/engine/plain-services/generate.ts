// A system of services that know nothing of Sagascope, and what happens to one order in it. Imports no product code.

import { createDice, type Dice } from "../companies/dice.ts";

export interface PlainService {
  readonly name: string;
  /** The type that makes it work; undefined for the service that starts an order. */
  readonly trigger: string | undefined;
  /** What it sends for a healthy order. */
  readonly output: string | undefined;
  /** How its document writes its trigger's address; undefined if it has none. */
  readonly document: "exact" | "wildcard" | "parameter" | undefined;
  /** `quiet`: it acknowledges its trigger, and sends nothing. */
  readonly fault: "fails" | "quiet" | undefined;
}

export interface PlainSystem {
  readonly broker: "rabbitmq" | "kafka";
  /** Whether each service has an observer with its types, instead of one observer for all. */
  readonly hasTypedObservers: boolean;
  /** The services that an order must pass, in order. At most one has a fault. */
  readonly chain: readonly PlainService[];
  /** The services that also take an event of the chain. Nothing takes theirs. */
  readonly sides: readonly PlainService[];
}

/** An event, or the dead letter of a service. */
export interface Arrival {
  readonly type: string;
  readonly rejectedBy?: string;
}

export function generateSystem(seed: number): PlainSystem {
  const dice = createDice(`plain services ${seed}`);
  const broker = dice.pick(["rabbitmq", "kafka"] as const);
  const documented = dice.pick([0, 0.6, 1, 1]);
  const styles = ["exact", "parameter", broker === "kafka" ? "exact" : "wildcard"] as const;
  const documentOf = () => (dice.chance(documented) ? dice.pick(styles) : undefined);
  const names = shuffled(dice, [..."abcdefghi"]);
  const length = dice.between(3, 6);
  const faultAt = dice.between(1, length);
  const chain = names.slice(0, length).map(
    (name, at): PlainService => ({
      name,
      trigger: at === 0 ? undefined : `${names[at - 1]}.done`,
      output: `${name}.done`,
      document: documentOf(),
      fault: at === faultAt ? dice.pick(["fails", "quiet"] as const) : undefined,
    }),
  );
  const sides = names.slice(length, length + dice.between(0, 3)).map(
    (name): PlainService => ({
      name,
      trigger: dice.pick(chain).output,
      output: dice.chance(0.7) ? `${name}.done` : undefined,
      document: dice.chance(0.5) ? documentOf() : undefined,
      fault: dice.chance(0.75) ? dice.pick(["fails", "fails", "quiet"] as const) : undefined,
    }),
  );
  return { broker, hasTypedObservers: dice.chance(0.3), chain, sides };
}

/** What the order leaves on the broker, in the order of its causes. */
export function arrivalsOf({ chain, sides }: PlainSystem): Arrival[] {
  const arrivals: Arrival[] = [];
  for (const { name, trigger, output, fault } of [...chain, ...sides]) {
    if (trigger !== undefined && !arrivals.some((one) => one.type === trigger)) continue;
    if (fault === "fails") arrivals.push({ type: trigger ?? "", rejectedBy: name });
    else if (fault === undefined && output !== undefined) arrivals.push({ type: output });
  }
  return arrivals;
}

/** The same in any order, with some of them repeated. */
export function rearranged(dice: Dice, arrivals: readonly Arrival[]): Arrival[] {
  return shuffled(dice, [...arrivals, ...arrivals.filter(() => dice.chance(0.2))]);
}

function shuffled<Item>(dice: Dice, items: readonly Item[]): Item[] {
  const rest = [...items];
  return items.flatMap(() => rest.splice(dice.between(0, rest.length - 1), 1));
}
