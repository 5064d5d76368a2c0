import { type Company, FAULT_KINDS, type Fault, type Machine, type Order } from "./company.ts";
import { createDice, type Dice } from "./dice.ts";
import { generateMachines } from "./generate-machines.ts";

export const ORDERS_PER_COMPANY = 6;
const ORDERS_PER_BATCH = 3;

/** The company of a seed, with one fault per order or none. */
export function generateCompany(seed: number): Company {
  const dice = createDice(`company ${seed}`);
  const noise = createDice(`noise ${seed}`);
  const machines = withReleases(noise, generateMachines(dice, seed % 4 === 3));
  const faults = machines.flatMap(faultsOf);
  const orders = Array.from(
    { length: ORDERS_PER_COMPANY },
    (_, index): Order => ({
      index,
      customer: dice.pick([0, 0, 1, 2]),
      batch: Math.floor(index / ORDERS_PER_BATCH),
      isDirect: dice.chance(0.2),
      isDeclinedOnce: dice.chance(0.5),
      isRepeated: noise.chance(0.8),
      fault: dice.chance(0.75) ? drawFault(dice, machines, faults) : undefined,
    }),
  );
  return { seed, machines, orders };
}

/** Let the shared machines that answer without a call wait for a partner instead. */
function withReleases(dice: Dice, machines: readonly Machine[]): readonly Machine[] {
  const faults = ["withheld", "invalid", undefined] as const;
  const first = dice.between(0, 2);
  const releases = faults.map((_, customer) => faults[(first + customer) % faults.length]);
  return machines.map((one) =>
    one.role === "shared" && one.steps.length === 0 && one.id !== "loyalty"
      ? { ...one, releases }
      : one,
  );
}

/** A looping machine resembles a shared one, and a shared one stops other orders too, so both get extra faults. */
function drawFault(
  dice: Dice,
  machines: readonly Machine[],
  all: readonly Fault[],
): Fault | undefined {
  const looping = machines.find(({ loops }) => loops);
  if (looping !== undefined && dice.chance(0.15))
    return all.find(({ kind, machineId }) => kind === "withheld" && machineId === looping.id);
  const inShared = all.filter(({ machineId }) =>
    machines.some(({ id, role }) => id === machineId && role === "shared"),
  );
  const faults = inShared.length > 0 && dice.chance(0.15) ? inShared : all;
  const kinds = [...FAULT_KINDS, "withheld"].filter((kind) =>
    faults.some((one) => one.kind === kind),
  );
  if (kinds.length === 0) return undefined;
  const kind = dice.pick(kinds);
  return dice.pick(faults.filter((one) => one.kind === kind));
}

/** A cart has no faults, because its order would not exist. */
function faultsOf({ id, role, steps }: Machine): Fault[] {
  if (role === "cart") return [];
  return steps.flatMap((step, at) => {
    const of = (...kinds: Fault["kind"][]): Fault[] =>
      kinds.map((kind) => ({ kind, machineId: id, step: step.name }));
    if (step.kind === "call")
      return role === "child" ? of("paused-child") : of("failing", "retried");
    if (step.kind !== "outside") return [];
    const canBeEarly = steps.slice(0, at).some(({ kind }) => kind === "outside");
    return [...of("withheld", "premature", "invalid"), ...(canBeEarly ? of("early") : [])];
  });
}
