import { type Machine, ORDER, type OutsideStep, type Step } from "./company.ts";
import type { Dice } from "./dice.ts";

const NAMES = {
  part: ["payment", "shipment", "stock", "fraud", "customs"],
  follower: ["invoice", "survey"],
  shared: ["wallet", "loyalty"],
  child: ["label"],
};
const PARTNERS = ["bank", "carrier", "depot"];
const STEP_NAMES = ["One", "Two", "Three", "Four", "Five"];

/** A company's machines while they are drawn. */
interface Draft {
  readonly dice: Dice;
  /** The probability that a machine has a subject of its own. */
  readonly keyedShare: number;
  /** Whether the order must be expressible as a saga, so that no machine may need data from it before its end. */
  readonly isPlain: boolean;
  readonly unused: Record<keyof typeof NAMES, string[]>;
}

type Starter = NonNullable<Machine["starter"]>;

/** Draw an order with its origin, the machines that it waits for, and those that follow it. */
export function generateMachines(dice: Dice, isPlain: boolean): readonly Machine[] {
  const keyedShare = isPlain ? 0 : dice.pick([0, 0.5, 0.5, 1]);
  const draft = { dice, keyedShare, isPlain, unused: structuredClone(NAMES) };
  const origin = dice.pick([[], [], [cart(draft)], [cart(draft)], [BATCH]]);
  const starter = origin[0] && { machineId: origin[0].id, stepsDone: origin[0].steps.length };
  const isKeyed = origin[0]?.role !== "cart" || dice.chance(0.8);
  const tree = linear(draft, { id: ORDER, role: "order", starter, isKeyed }, 0);
  const machines = [...origin, ...tree, ...followers(draft, tree)];
  return isPlain ? machines : withLoop(dice, machines);
}

const BATCH: Machine = { id: "import", role: "batch", isKeyed: true, steps: [] };

function cart(draft: Draft): Machine {
  return { id: "cart", role: "cart", isKeyed: true, steps: [outside(draft, "checkout", "shop")] };
}

function outside({ dice }: Draft, name: string, partner = dice.pick(PARTNERS)): OutsideStep {
  const [isKeyed, hasDeadline] = [dice.chance(0.35), dice.chance(0.3)];
  return { kind: "outside", name, partner, isKeyed, hasDeadline };
}

/** A machine that runs its steps in sequence, followed by the machines that those start. */
function linear(
  draft: Draft,
  base: Pick<Machine, "id" | "role" | "starter" | "isKeyed">,
  depth: number,
): Machine[] {
  const { dice, unused } = draft;
  const defers = dice.chance(0.4);
  const count = depth === 0 ? dice.between(2, 4) : dice.between(1, 3);
  const below: Machine[] = [];
  const steps = STEP_NAMES.slice(0, count).map((number, at): Step => {
    const starter = { machineId: base.id, stepsDone: at };
    const mustAsk = depth === 0 && at === count - 1 && below.length === 0;
    const asks = mustAsk || dice.chance([0.6, 0.25][depth] ?? 0);
    const pool = !draft.isPlain && dice.chance(0.3) && unused.shared.length > 1 ? "shared" : "part";
    const machineId = asks ? unused[pool].shift() : undefined;
    if (machineId !== undefined) {
      // A machine that defers can ask ahead, so that two parts work at once.
      const stepsDone = defers && dice.chance(0.5) ? dice.between(0, at) : at;
      const part = { id: machineId, role: "part", isKeyed: dice.chance(draft.keyedShare) } as const;
      below.push(
        ...(pool === "shared"
          ? [shared(draft, machineId, starter)]
          : linear(draft, { ...part, starter: { ...starter, stepsDone } }, depth + 1)),
      );
      return { kind: "await", name: `await${number}`, machineId, hasDeadline: dice.chance(0.35) };
    }
    const canHaveChild = depth === 0 || !draft.isPlain;
    const childId = canHaveChild && dice.chance(0.15) ? unused.child.shift() : undefined;
    if (childId !== undefined) {
      const print = { kind: "call", name: "print" } as const;
      below.push({ id: childId, role: "child", starter, isKeyed: true, steps: [print] });
      return { kind: "child", name: `child${number}`, machineId: childId };
    }
    return dice.chance(0.6)
      ? outside(draft, `hear${number}`)
      : { kind: "call", name: `call${number}` };
  });
  const isCancellable = depth < 2 && base.role !== "follower" && dice.chance(0.45);
  return [{ ...base, steps, defers, isCancellable }, ...below];
}

function shared({ dice }: Draft, id: string, starter: Starter): Machine {
  return {
    id,
    role: "shared",
    starter,
    isKeyed: true,
    steps: dice.chance(0.7) ? [{ kind: "call", name: "book" }] : [],
    canEnd: dice.chance(0.5),
    isOpenedOutside: dice.chance(0.4),
  };
}

function followers(draft: Draft, tree: readonly Machine[]): Machine[] {
  const { dice, unused } = draft;
  const leaders = tree.filter(({ role }) => role === "order" || role === "part");
  const own = unused.follower.slice(0, dice.pick([0, 1, 1, 2])).flatMap((id) => {
    const { id: machineId, steps } = dice.pick([...leaders.slice(0, 1), dice.pick(leaders)]);
    const stepsDone = dice.chance(0.6) ? steps.length : dice.between(0, steps.length);
    const base = { id, starter: { machineId, stepsDone }, isKeyed: dice.chance(draft.keyedShare) };
    return linear(draft, { ...base, role: "follower" }, 1);
  });
  const atEnd = { machineId: ORDER, stepsDone: tree[0]?.steps.length ?? 0 };
  return dice.chance(0.35) ? [...own, shared(draft, "loyalty", atEnd)] : own;
}

/** Let one part loop, if asking it again repeats nothing but its own calls. */
function withLoop(dice: Dice, machines: readonly Machine[]): readonly Machine[] {
  const canLoop = ({ id, role, steps, starter }: Machine): boolean => {
    const asker = machines.find((one) => one.id === starter?.machineId);
    const awaiting = asker?.steps[starter?.stepsDone ?? 0];
    const isStartedAlike = (other: Machine): boolean =>
      other.id !== id &&
      other.starter?.machineId === starter?.machineId &&
      other.starter?.stepsDone === starter?.stepsDone;
    return (
      role === "part" &&
      awaiting?.kind === "await" &&
      awaiting.machineId === id &&
      steps.every(({ kind }, at) => kind === (at === steps.length - 1 ? "outside" : "call")) &&
      !machines.some((other) => other.starter?.machineId === id || isStartedAlike(other))
    );
  };
  const looping = dice.chance(0.7) ? machines.find(canLoop) : undefined;
  return machines.map((one) => (one === looping ? { ...one, loops: true } : one));
}
