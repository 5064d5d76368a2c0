/** Functions whose result differs between runs. */
const SOURCES: readonly (readonly [owner: object, name: string])[] = [
  [Date, "now"],
  [Math, "random"],
  [performance, "now"],
  [crypto, "randomUUID"],
  [crypto, "getRandomValues"],
];

let onCurrentRead: (() => void) | undefined;

/**
 * Run synchronous code, and report each time that it reads the system clock or a random number. The globals are wrapped
 * only while it runs, and return their usual values. During a nested call, only that call's `onRead` is notified.
 */
export function watchAmbientReads<Result>(onRead: () => void, run: () => Result): Result {
  const outer = onCurrentRead;
  const sources = outer === undefined ? [...SOURCES, [globalThis, "Date"] as const] : [];
  const restores = sources.map(([owner, name]) => wrap(owner, name));
  onCurrentRead = onRead;
  try {
    return run();
  } finally {
    onCurrentRead = outer;
    for (const restore of restores) restore();
  }
}

const REPORTING: ProxyHandler<new (...args: unknown[]) => object> = {
  apply(target, self, args) {
    onCurrentRead?.();
    return Reflect.apply(target, self, args);
  },
  construct(target, args, newTarget) {
    // `new Date(value)` does not read the clock.
    if (args.length === 0) onCurrentRead?.();
    return Reflect.construct(target, args, newTarget);
  },
};

function wrap(owner: object, name: string): () => void {
  const isOwn = Object.hasOwn(owner, name);
  const original = Reflect.get(owner, name);
  Reflect.set(owner, name, new Proxy(original, REPORTING));
  return () => (isOwn ? Reflect.set(owner, name, original) : Reflect.deleteProperty(owner, name));
}
