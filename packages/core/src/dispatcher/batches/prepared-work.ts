import type { OpenSpan } from "../../kernel/tracing.ts";
import type { DecodedEnvelope, Dedup } from "./delivery-work.ts";
import type { Work } from "./work.ts";

/** A piece of work with what had to be read for it. */
export interface PreparedWork {
  readonly work: Exclude<Work, { readonly kind: "command" }>;
  readonly decoded?: DecodedEnvelope;
  readonly dedup?: Dedup;
  /** Of handling it, which what it leads to names; absent while nobody traces. */
  readonly span?: OpenSpan;
  /** For a failed service call: the envelope that led to it. */
  readonly causeEnvelope?: string;
  /** A delivery that only a worker of a newer revision of the project can handle. */
  readonly hasNewerRoute?: boolean;
}
