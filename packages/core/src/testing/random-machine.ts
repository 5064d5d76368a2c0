import {
  type AnyActorRef,
  type AnyStateMachine,
  assign,
  cancel,
  createMachine,
  emit,
  enqueueActions,
  fromPromise,
  not,
  raise,
  sendParent,
  spawnChild,
  stopChild,
} from "xstate";

/** What a random machine does to the world, so that a test can watch and answer it. */
export interface MachineWorld {
  /** A plain action ran. */
  noted(note: string): void;
  /** A promise started. */
  call(actor: {
    readonly self: AnyActorRef;
    readonly input: unknown;
    readonly signal: AbortSignal;
  }): Promise<number>;
}

/** The events that every random machine may react to. */
export const RANDOM_EVENTS = ["A", "B", "C"] as const;

// biome-ignore lint/suspicious/noExplicitAny: the shape of a random machine is not known to the compiler
type Loose = any;

interface Maker {
  readonly world: MachineWorld;
  /** An integer from 0 up to, and without, `bound`. */
  below(bound: number): number;
  /** A number that nothing else in this tree has, which identifies a delay or an actor. */
  unique(): number;
}

interface Scope {
  readonly depth: number;
  /** Ids of child machines that states of this machine invoke. */
  readonly children: string[];
}

/** A machine with parallel and history states, inline code, timers, promises, child machines, spawning and messages. */
export function randomMachine(seed: number, world: MachineWorld): AnyStateMachine {
  let state = seed;
  let counter = 100;
  const below = (bound: number): number => {
    state = (Math.imul(state, 1_664_525) + 1_013_904_223) >>> 0;
    return (state >>> 8) % bound;
  };
  return machineOf({ world, below, unique: () => counter++ }, 0);
}

function machineOf(maker: Maker, depth: number): AnyStateMachine {
  const scope: Scope = { depth, children: [] };
  const config = {
    id: `m${maker.unique()}`,
    context: ({ input }: Loose) => ({
      n: input?.n ?? 0,
      trail: [],
      since: new Date(0),
      spawned: 0,
    }),
    output: ({ context }: Loose) => context.n,
    ...compound(maker, scope, 0),
    on: { "xstate.done.actor.*": { actions: trail("joined") }, UP: { actions: trail("up") } },
  };
  const actors = {
    work: fromPromise(maker.world.call),
    ...(depth < 2 ? { helper: machineOf(maker, 2) } : {}),
  };
  return createMachine(config as Loose, { actors } as Loose);
}

function compound(maker: Maker, scope: Scope, level: number): Loose {
  const keys = ["a", "b", "c"].slice(0, 2 + maker.below(2));
  const shapes = keys.map(() => (level < 2 - scope.depth ? maker.below(5) : 4));
  const states = keys.map((key, at) => {
    // Only from outside: from inside, XState enters active states a second time.
    const histories = keys.filter((other, index) => shapes[index] === 0 && other !== key);
    const targets = [...keys, ...keys, "end", ...histories.map((other) => `${other}.back`)];
    return [key, stateOf(maker, scope, { level, targets, shape: shapes[at] })];
  });
  const history = level > 0 ? { back: { history: maker.below(2) ? "deep" : "shallow" } } : {};
  const end = {
    type: "final",
    entry: actionsOf(maker, scope),
    output: ({ context }: Loose) => context.n,
  };
  return { initial: "a", states: { ...Object.fromEntries(states), ...history, end } };
}

function stateOf(maker: Maker, scope: Scope, { level, targets, shape }: Loose): Loose {
  const { below } = maker;
  const to = (): Loose => ({
    target: targets[below(targets.length)],
    actions: actionsOf(maker, scope),
    reenter: below(4) === 0,
  });
  const candidates = (): Loose => {
    const divisor = 2 + below(2);
    const guard = ({ context, event }: Loose) => (context.n + (event.by ?? 0)) % divisor === 0;
    return [
      undefined,
      to(),
      [{ ...to(), guard }, to()],
      { ...to(), guard: not(guard) },
      { actions: actionsOf(maker, scope) },
    ][below(5)];
  };
  const inner = () => compound(maker, scope, level + 1);
  return {
    ...(shape === 0 ? { ...inner(), onDone: to() } : {}),
    ...(shape === 1
      ? { type: "parallel", states: { left: inner(), right: inner() }, onDone: to() }
      : {}),
    ...(below(2) === 0 ? { invoke: invokeOf(maker, scope, to) } : {}),
    ...(below(3) === 0 ? { after: { [maker.unique()]: to() } } : {}),
    entry: actionsOf(maker, scope),
    exit: actionsOf(maker, scope),
    on: Object.fromEntries(
      [...RANDOM_EVENTS, "LATER"].filter(() => below(3) > 0).map((type) => [type, candidates()]),
    ),
  };
}

function invokeOf(maker: Maker, scope: Scope, to: () => Loose): Loose {
  const id = `i${maker.unique()}`;
  const isMachine = scope.depth < 2 && maker.below(3) === 0;
  if (isMachine) scope.children.push(id);
  const src = isMachine
    ? machineOf(maker, scope.depth + 1)
    : maker.below(2)
      ? "work"
      : fromPromise(maker.world.call);
  // A child that is done at once would re-enter its state for ever.
  const onDone = { ...(isMachine ? { actions: [] } : to()) };
  onDone.actions = [trail("done"), ...onDone.actions];
  const onError = maker.below(4) > 0 ? { onError: { ...to(), actions: trail("failed") } } : {};
  return {
    id,
    src,
    input: ({ context }: Loose) => ({ n: context.n, at: context.since }),
    ...(isMachine ? { systemId: id } : {}),
    onDone,
    ...onError,
  };
}

function trail(label: string): Loose {
  return assign({
    trail: ({ context, event }: Loose) => [
      ...context.trail.slice(-5),
      [label, event.type, event.output, event.error?.code],
    ],
  });
}

function actionsOf(maker: Maker, scope: Scope): Loose[] {
  return Array.from({ length: maker.below(3) }, () => actionOf(maker, scope));
}

function actionOf({ below, unique, world }: Maker, scope: Scope): Loose {
  const tag = unique();
  const spawnedId = ({ context }: Loose) => `s${context.spawned}`;
  const spawned = scope.depth < 2 && below(2) ? "helper" : "work";
  const choices: (() => Loose)[] = [
    () => assign({ n: ({ context, event }: Loose) => context.n + 1 + (event.by ?? 0) }),
    () => assign({ since: ({ context }: Loose) => new Date(context.since.getTime() + tag) }),
    () => trail(`t${tag}`),
    () =>
      ({ context, event }: Loose) =>
        world.noted(`${tag} ${context.n} ${event.type} ${context.since.getTime()}`),
    () => emit(({ context }: Loose) => ({ type: `said.${tag}`, n: context.n })),
    () => raise(({ context }: Loose) => ({ type: "LATER", by: context.n }), { delay: tag }),
    () => cancel("once"),
    () =>
      enqueueActions(({ enqueue }: Loose) => {
        enqueue.cancel("once");
        enqueue.raise({ type: "LATER" }, { id: "once", delay: tag });
      }),
    () =>
      enqueueActions(({ context, enqueue }: Loose) => {
        enqueue(spawnChild(spawned, { id: spawnedId, input: { n: context.n } } as Loose));
        enqueue.assign({ spawned: context.spawned + 1 });
      }),
    () => stopChild(({ context }: Loose) => `s${context.spawned - 1}`),
    () => (scope.depth > 0 ? sendParent({ type: "UP" }) : trail("top")),
    () =>
      enqueueActions(({ enqueue, system }: Loose) => {
        const child = scope.children.map((id) => system.get(id)).find(Boolean);
        if (child !== undefined) enqueue.sendTo(child, { type: RANDOM_EVENTS[tag % 3], by: 1 });
      }),
  ];
  return choices[below(choices.length)]?.();
}
