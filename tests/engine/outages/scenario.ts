// Draws providers, their outages and pauses, orders, and the crashes of workers. All times count from the start of the run.
import type { Death } from "../delivery/mortal-engine.ts";
import { createDice, type Dice, times } from "../simulation/scenario.ts";
import { FAULTS, type Fault, MINUTE, OUTAGE_FAULTS, SECOND } from "./faults.ts";
import { SHAPE_NAMES, SHAPES, type ShapeName } from "./shapes.ts";

export interface Span {
  readonly fromMs: number;
  readonly untilMs: number;
}

export interface Outage extends Span {
  readonly fault: Fault;
  /** Set if only this tenant's requests fail. */
  readonly tenant?: string | undefined;
  /** Set if only compensations fail. */
  readonly path?: "undo";
}

export interface Pause extends Span {
  /** Whether the pause is stored with its end. Otherwise an operator resumes the provider. */
  readonly hasEnd: boolean;
}

export interface Provider {
  readonly name: string;
  /** Each shape is one machine. Several of them share a limit's name. The relay's destination has none. */
  readonly shapes: readonly ShapeName[];
  readonly outages: readonly Outage[];
  readonly pauses: readonly Pause[];
}

export interface Order {
  readonly subject: string;
  readonly provider: Provider;
  readonly shape: ShapeName;
  readonly tenant: string;
  readonly startMs: number;
  /** The provider declines the booking, or a later step fails so that the booking is compensated. */
  readonly fate: "confirmed" | "declined" | "rolledBack";
  /** Set if this order's bookings fail until someone fixes it, whatever the provider's health. */
  readonly broken?: { readonly fault: Fault; readonly untilMs: number } | undefined;
  readonly cancelMs?: number | undefined;
  /** When an operator chooses Retry now. */
  readonly retryMs?: number | undefined;
}

export interface Scenario {
  readonly providers: readonly Provider[];
  /** The destination of a relay, which receives the events of the first provider's sagas. */
  readonly relay?: Provider | undefined;
  readonly orders: readonly Order[];
  /** Each happens in the first tick from its time on. */
  readonly crashes: readonly { readonly atMs: number; readonly death: Death }[];
  readonly deployMs?: number | undefined;
}

const TENANTS = ["acme", "globex"] as const;
const STORIES = ["outage", "flapping", "outage", "steady", "outage"] as const;
/** Less than the two minutes for which an answer counts against a broken order. */
const STEADY_INTERVAL_MS = 50 * SECOND;
const STEADY_MS = 15 * MINUTE;

export function machineOf({ provider, shape }: Pick<Order, "provider" | "shape">): string {
  return `${provider.name}_${shape}`;
}

/** The name under which an operator pauses the provider. */
export function targetOf(provider: Provider): string {
  const [shape, other] = provider.shapes;
  if (shape === undefined) return `relay:${provider.name}`;
  return other ? `limit:${provider.name}` : `service:${machineOf({ provider, shape })}/book`;
}

/** Consecutive seeds take the shapes, faults and stories in turn, because a small random sample could miss one. */
export function drawScenario(seed: number, providerCount: number, minutes = 20): Scenario {
  const dice = createDice(seed, "outages");
  const lengthMs = minutes * MINUTE;
  const drawn = times(providerCount, (at) =>
    drawProvider(dice, `hotel${at}`, seed * providerCount + at, lengthMs),
  );
  const crashes = times(dice.pick([0, 2, 3]), () => ({
    atMs: drawTime(dice, 0, lengthMs),
    death: { atCall: dice.int(1, 40), isCarriedOut: dice.chance(0.5) },
  }));
  return {
    providers: drawn.map(({ provider }) => provider),
    relay: drawRelay(dice, lengthMs),
    orders: drawn.flatMap(({ orders }) => orders),
    crashes: crashes.sort((first, second) => first.atMs - second.atMs),
    deployMs: crashes.length > 0 ? drawTime(dice, 0, lengthMs) : undefined,
  };
}

/** Twenty orders arrive in the first minute of an outage that lasts an hour. */
export function scriptOneHour(fault: Fault): Scenario {
  const outages = [{ fromMs: 0, untilMs: 60 * MINUTE, fault }];
  const provider: Provider = { name: "hotel", shapes: ["plain"], outages, pauses: [] };
  const orders = times(20, (at) => plainOrder(provider, at, at * 3 * SECOND));
  return { providers: [provider], orders, crashes: [] };
}

/** Orders are cancelled or rolled back while their providers refuse connections, which provably has no effect. */
export function drawCancellations(seed: number): Scenario {
  const dice = createDice(seed, "cancellations");
  const fault = "refusesConnections";
  const providers = (["pivot", "plain", "lookedUp"] as const).map((shape, at): Provider => {
    const untilMs = drawTime(dice, 12 * MINUTE, 15 * MINUTE);
    const pauses = dice.chance(0.5) ? [drawPause(dice, 10 * MINUTE)] : [];
    return {
      name: `hotel${at}`,
      shapes: [shape],
      outages: [{ fromMs: 2 * SECOND, untilMs, fault }],
      pauses,
    };
  });
  const orders = providers.flatMap((provider) =>
    times(dice.int(2, 4), (at) => {
      const order = plainOrder(provider, at, at * 3 * SECOND);
      const isCancelled = at === 1 || dice.chance(0.7);
      const cancelMs =
        order.startMs + drawTime(dice, SECOND, dice.pick([40 * SECOND, 10 * MINUTE]));
      return isCancelled ? { ...order, cancelMs } : order;
    }),
  );
  // Only this provider's compensations fail, because its orders are rolled back as soon as they are booked.
  const outages = [{ fromMs: 0, untilMs: 5 * MINUTE, fault, path: "undo" } as const];
  const refunding: Provider = { name: "refunds", shapes: ["plain"], outages, pauses: [] };
  const rolledBack = times(
    5,
    (at): Order => ({ ...plainOrder(refunding, at, at * 3 * SECOND), fate: "rolledBack" }),
  );
  return { providers: [...providers, refunding], orders: [...orders, ...rolledBack], crashes: [] };
}

export function plainOrder(provider: Provider, at: number, startMs: number): Order {
  const shape = provider.shapes[at % provider.shapes.length] as ShapeName;
  const subject = `${provider.name}-${at}`;
  return { subject, provider, shape, startMs, tenant: TENANTS[0], fate: "confirmed" };
}

function drawProvider(dice: Dice, name: string, turn: number, lengthMs: number) {
  const story = STORIES[turn % STORIES.length];
  const first = SHAPE_NAMES[turn % SHAPE_NAMES.length] as ShapeName;
  const { isPerTenant, waits } = SHAPES[first];
  // A call that never waits is tested best beside one that closes their gate.
  const isShared = !isPerTenant && dice.chance(waits ? 0.3 : 0.7);
  const partners = SHAPE_NAMES.filter(
    (one) => one !== first && !SHAPES[one].isPerTenant && (waits || SHAPES[one].waits),
  );
  const fault = OUTAGE_FAULTS[turn % OUTAGE_FAULTS.length] as Fault;
  const tenant = isPerTenant && dice.chance(0.7) ? TENANTS[0] : undefined;
  const outages =
    story === "steady" ? [] : drawOutages(dice, story === "flapping", fault, lengthMs);
  const provider: Provider = {
    name,
    shapes: isShared ? [first, dice.pick(partners)] : [first],
    outages: outages.map((outage) => ({ ...outage, tenant })),
    pauses: story !== "steady" && dice.chance(0.6) ? [drawPause(dice, lengthMs)] : [],
  };
  const orders =
    story === "steady"
      ? drawSteadyOrders(dice, provider, Math.min(lengthMs, STEADY_MS))
      : times(dice.pick([1, 2, 6, 10, 18]), (at) => drawOrder(dice, provider, at, lengthMs));
  return { provider, orders };
}

function drawOutages(dice: Dice, isFlapping: boolean, fault: Fault, lengthMs: number): Outage[] {
  const outages: Outage[] = [];
  for (let fromMs = drawTime(dice, 0, MINUTE); fromMs < lengthMs; ) {
    const untilMs = Math.min(
      lengthMs,
      fromMs +
        (isFlapping ? drawTime(dice, 3 * SECOND, 2 * MINUTE) : drawTime(dice, MINUTE, lengthMs)),
    );
    const keepsFault = outages.length === 0 || dice.chance(0.5);
    outages.push({ fromMs, untilMs, fault: keepsFault ? fault : dice.pick(OUTAGE_FAULTS) });
    const isChange = !isFlapping && dice.chance(0.5);
    fromMs = untilMs + (isChange ? 0 : drawTime(dice, SECOND, isFlapping ? MINUTE : lengthMs));
  }
  return outages;
}

function drawPause(dice: Dice, lengthMs: number): Pause {
  const fromMs = drawTime(dice, 0, lengthMs / 2);
  const untilMs = fromMs + dice.pick([20 * SECOND, 0.15 * lengthMs, 0.7 * lengthMs]);
  return { fromMs, untilMs, hasEnd: dice.chance(0.5) };
}

/** Orders arrive in bursts around the start of an outage or a pause, or at any time. */
function drawOrder(dice: Dice, provider: Provider, at: number, lengthMs: number): Order {
  const { fromMs } = dice.pick([...provider.outages.slice(0, 2), ...provider.pauses]);
  const startMs = dice.chance(0.7)
    ? Math.max(0, fromMs + drawTime(dice, -2 * SECOND, 6 * SECOND))
    : drawTime(dice, 0, lengthMs);
  const order = plainOrder(provider, at, startMs);
  const { kind, stopsOnRefusal } = SHAPES[order.shape];
  const later = (chance: number) =>
    dice.chance(chance) ? startMs + drawTime(dice, SECOND, lengthMs / 2) : undefined;
  const fate = dice.pick(["confirmed", "confirmed", "confirmed", "declined", "rolledBack"]);
  const isPossible = fate === "declined" ? !stopsOnRefusal : kind !== "xstate";
  return {
    ...order,
    tenant: dice.pick(TENANTS),
    fate: isPossible ? fate : "confirmed",
    broken: dice.chance(0.06) ? drawBreakage(dice, startMs + lengthMs) : undefined,
    cancelMs: kind === "xstate" ? undefined : later(0.2),
    retryMs: later(0.15),
  };
}

/** One or two broken orders, and then healthy ones at short intervals. */
function drawSteadyOrders(dice: Dice, provider: Provider, lengthMs: number): Order[] {
  const brokenCount = dice.int(1, 2);
  return times(brokenCount + Math.floor(lengthMs / STEADY_INTERVAL_MS), (at) =>
    at < brokenCount
      ? { ...plainOrder(provider, at, at * SECOND), broken: drawBreakage(dice, lengthMs) }
      : plainOrder(provider, at, (at - brokenCount + 0.5) * STEADY_INTERVAL_MS),
  );
}

function drawBreakage(dice: Dice, untilMs: number): Order["broken"] {
  const faults = ["http503", "http503", "resets", "hangs", "http500", "throwsOther"] as const;
  return { fault: dice.pick(faults), untilMs };
}

/** A relay counts a 500 against its message, so those last only a few seconds. A round would wait for a hanging publish. */
function drawRelay(dice: Dice, lengthMs: number): Provider {
  const faults = OUTAGE_FAULTS.filter((one) => FAULTS[one].error && FAULTS[one].kind === "outage");
  const fromMs = drawTime(dice, 10 * SECOND, MINUTE);
  const outages: Outage[] = [
    { fromMs: 0, untilMs: 4 * SECOND, fault: "http500" },
    { fromMs, untilMs: drawTime(dice, fromMs, lengthMs), fault: dice.pick(faults) },
  ];
  const pauses = dice.chance(0.5) ? [drawPause(dice, lengthMs)] : [];
  return { name: "crm", shapes: [], outages, pauses };
}

function drawTime(dice: Dice, fromMs: number, untilMs: number): number {
  return dice.int(Math.round(fromMs / SECOND), Math.round(untilMs / SECOND)) * SECOND;
}
