import type { RetryPolicy } from "./retry-policy.ts";
import type { OfContext } from "./saga-types.ts";

/** A command to another service. */
interface CommandOptions<Input, Results> {
  /** The type of the event that is published on the machine's topic. Required. */
  readonly command: string;
  /** Computes the command's data from the saga's context. Default: `{}`. */
  readonly data?: OfContext<Input, Results, object>;
  /** The type of the reply that reports that the command had no effect. Default: none. */
  readonly failure?: string;
  /**
   * Sends the command again, with the same `requestid`, after a timeout and a backoff. A failure reply is not retried. The
   * saga's `defaults` do not apply. Default: one attempt.
   */
  readonly retry?: RetryPolicy;
}

/** The command that undoes a request. Its attribute `compensates` holds the `requestid` to undo. */
interface CompensatingCommand<Input, Results> extends CommandOptions<Input, Results> {
  /**
   * The type of the reply that confirms the compensation. Default: none, so the step counts as compensated once the command
   * is published.
   */
  readonly success?: string;
  /** How long to wait for the reply, in milliseconds. Default: the step's `timeoutMs`. */
  readonly timeoutMs?: number;
}

/** A step that another service performs. Its reply must repeat the `subject` and `requestid` of the command. */
export interface RequestOptions<Input, Results, Name extends string, Success extends string, Result>
  extends CommandOptions<Input, Results> {
  /** The service's name, for the choreography, AsyncAPI and diagnoses. Required. */
  readonly service: string;
  /** The type of the reply that completes the step; its data is the result. Required. */
  readonly success: Success;
  /** If no reply arrives within this many milliseconds, the step fails with an unknown outcome. Required. */
  readonly timeoutMs: number;
  /**
   * The command that undoes this step. In its context, the step's own result is absent if the reply never came. `false` says
   * that the effect may stay. Default: none, so a saga that fails after the step has the status Effect remains.
   */
  readonly compensate?:
    | CompensatingCommand<Input, Results & { readonly [Key in Name]?: Result }>
    | false
    | null;
  /** Compensate this step too when it fails or times out, instead of creating a dead letter for an unknown outcome. Default: `false`. */
  readonly compensateOnFailure?: boolean;
  /** Declares that the command changes nothing. A step with neither this nor `compensate` is irreversible. Default: `false`. */
  readonly readOnly?: boolean;
  /** Makes the step the point of no return. If it gets no reply, the saga pauses instead of compensating. Default: `false`. */
  readonly pivot?: boolean;
  /**
   * Pause instead of compensating: after the last timeout (`retryable-error`), or also after a failure reply. The saga's
   * `defaults` do not apply. Default: none.
   */
  readonly pauseOn?: "retryable-error" | "any-error";
}
