/** An object with an abort signal, which it may create lazily. */
export interface SignalSource {
  readonly signal: AbortSignal;
}

const SOURCE = Symbol("source of the signal");

/**
 * A single getter shared by all calls. V8 allocates an object literal's getter in the old generation, where it would
 * keep the whole call alive until the next full garbage collection.
 */
const SIGNAL: PropertyDescriptor = {
  enumerable: true,
  configurable: true,
  get(this: { readonly [SOURCE]: SignalSource }) {
    return this[SOURCE].signal;
  },
};

/** Add a `signal` property that lazily reads the source's signal. It is enumerable, so a spread copies it. */
export function withSignal<Fields extends object>(
  source: SignalSource,
  fields: Fields,
): Fields & SignalSource {
  Object.defineProperty(fields, SOURCE, { value: source });
  return Object.defineProperty(fields, "signal", SIGNAL) as Fields & SignalSource;
}
