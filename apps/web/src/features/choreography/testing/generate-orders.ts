import fc from "fast-check";

export const SOURCES = ["shop.sales", "shop.payments", "shop.stock"] as const;
const ORDERS = 120;

interface Kind {
  /** Its source and type. Two sources may send the same type. */
  readonly name: string;
  readonly source: string;
  readonly type: string;
}

export interface TrueEvent extends Kind {
  readonly atMs: number;
  /** The events that its service waited for. */
  readonly causes: readonly TrueEvent[];
}

export interface TrueOrder {
  readonly subject: string;
  /** Oldest first. */
  readonly events: readonly TrueEvent[];
}

/** A whole number below `bound`. */
type Draw = (bound: number) => number;
type Send = (kind: Kind, causes: readonly TrueEvent[]) => readonly TrueEvent[];
/** Sends a part of an order's events, and returns its last ones; none if the order has ended. */
type Stage = (causes: readonly TrueEvent[], send: Send, no: number) => readonly TrueEvent[];

/** The orders of a shop with each kind of stage in a random order. Some are still in flight, and only the first has `rare`. */
export function generateOrders(seed: number, startMs: number): readonly TrueOrder[] {
  const numbers = fc.sample(fc.noBias(fc.nat(719_999)), { seed, numRuns: 10_000 });
  const draw: Draw = (bound) => (numbers.pop() ?? 0) % bound;
  let kinds = 0;
  const newKind = (type = `t${Math.floor(kinds / 2)}`): Kind => {
    const source = SOURCES[kinds++ % SOURCES.length] ?? "";
    return { name: `${source} ${type}`, source, type };
  };
  const [first, rare] = [newKind(), newKind("rare")];
  const stages = [parallel, retries, loop, refund, single]
    .map((create) => ({ create, place: draw(100) }))
    .sort((one, other) => one.place - other.place)
    .map(({ create }) => create(newKind, draw));
  return Array.from({ length: ORDERS }, (_, no): TrueOrder => {
    const events: TrueEvent[] = [];
    let atMs = startMs + no * 1_000;
    const send: Send = (kind, causes) => {
      atMs += 1 + draw(5_000);
      events.push({ ...kind, atMs, causes });
      return events.slice(-1);
    };
    let last = send(first, []);
    if (no === 0) last = send(rare, last);
    for (const stage of stages) if (last.length > 0) last = stage(last, send, no);
    const isInFlight = no % 10 === 1;
    return { subject: `order-${no}`, events: isInFlight ? events.slice(0, 1 + draw(8)) : events };
  });
}

function single(newKind: () => Kind): Stage {
  const kind = newKind();
  return (causes, send) => send(kind, causes);
}

/** Two or three services, one of which may send two events, race. Then another waits for them all. */
function parallel(newKind: () => Kind, draw: Draw): Stage {
  const lengths =
    [
      [1, 1],
      [2, 1],
      [1, 1, 1],
    ][draw(3)] ?? [];
  const branches = lengths.map((length) => Array.from({ length }, () => newKind()));
  const join = newKind();
  return (causes, send) => {
    const running = branches.map((kinds) => ({ left: [...kinds], last: causes }));
    while (running.some(({ left }) => left.length > 0)) {
      const branch = running[draw(running.length)];
      const kind = branch?.left.shift();
      if (branch && kind) branch.last = send(kind, branch.last);
    }
    return send(
      join,
      running.flatMap(({ last }) => last),
    );
  };
}

function retries(newKind: () => Kind, draw: Draw): Stage {
  const kind = newKind();
  return (causes, send) => {
    let last = send(kind, causes);
    while (draw(3) === 0) last = send(kind, last);
    return last;
  };
}

function loop(newKind: () => Kind, draw: Draw): Stage {
  const [asked, refused] = [newKind(), newKind()];
  return (causes, send) => {
    let last = send(asked, causes);
    while (draw(4) === 0) last = send(asked, send(refused, last));
    return last;
  };
}

function refund(newKind: () => Kind): Stage {
  const [failed, refunded] = [newKind(), newKind()];
  return (causes, send, no) => {
    if (no % 8 !== 2) return causes;
    send(refunded, send(failed, causes));
    return [];
  };
}
