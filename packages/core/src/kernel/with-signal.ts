/** Has a signal, which it may make only when it is asked for. */
export interface SignalSource {
  readonly signal: AbortSignal;
}

const SOURCE = Symbol("source of the signal");

/**
 * One getter for all. V8 keeps each getter of an object literal among its old objects, from where it holds the whole call alive
 * until the next full collection.
 */
const SIGNAL: PropertyDescriptor = {
  enumerable: true,
  configurable: true,
  get(this: { readonly [SOURCE]: SignalSource }) {
    return this[SOURCE].signal;
  },
};

/** Give a new object a `signal` that is the source's once somebody looks; it is a property like the others, which a spread copies. */
export function withSignal<Fields extends object>(
  source: SignalSource,
  fields: Fields,
): Fields & SignalSource {
  Object.defineProperty(fields, SOURCE, { value: source });
  return Object.defineProperty(fields, "signal", SIGNAL) as Fields & SignalSource;
}
