// Internals that a release exported from `@sagascope/core/choreography`. Never add or remove a name.

export {
  /** @deprecated Internal. */
  type ChoreographyMachine,
  /** @deprecated Internal. */
  type ChoreographyObserver,
  /** @deprecated Internal. */
  choreographyOf,
} from "./choreography.ts";
