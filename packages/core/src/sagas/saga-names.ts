// Names that the builder writes into charts. Stored charts contain them, so they never change. Browser-safe.

/** The top-level states of a saga's chart. */
export const SAGA_STATES = {
  idle: "idle",
  steps: "steps",
  compensating: "compensating",
  completed: "completed",
  failed: "failed",
  compensationFailed: "compensationFailed",
} as const;

/** The type of the event that reports what became of a step. */
export function stepEventType(saga: string, step: string, what: string): string {
  return `${saga}.${step}.${what}`;
}

/** The `event` in the result of a wait that continued after its timeout. */
export const TIMED_OUT = "timeout";

const GROUP_PREFIX = "forEach_";

/** The `invoke.src` of the `forEach` group whose items call this service. */
export function groupSrcOf(service: string): string {
  return `${GROUP_PREFIX}${service}`;
}

/** The inverse of {@link groupSrcOf}; undefined for any other call. */
export function serviceOfGroup(src: string): string | undefined {
  return src.startsWith(GROUP_PREFIX) ? src.slice(GROUP_PREFIX.length) : undefined;
}

/** The prefix of the id of a compensation's call. The step's name follows. */
export const COMPENSATION_PREFIX = "compensate_";

/** The step that the call with this id compensates; undefined for any other call. */
export function stepOfCompensation(ref: string): string | undefined {
  return ref.startsWith(COMPENSATION_PREFIX) ? ref.slice(COMPENSATION_PREFIX.length) : undefined;
}

/** The action that marks a call that may be pending. It does nothing, but code without it cannot run the chart. */
export function pendingMarkOf(callId: string): string {
  return `sagaPending_${callId}`;
}

/** The names of the steps that may run between two rounds of a step. */
export function betweenStepsOf(step: string): { readonly notify: string; readonly wait: string } {
  return { notify: `${step}_notify`, wait: `${step}_wait` };
}

/** The action of a timeout that starts the next round. Code without it cannot run the chart. */
export const KEEP_RECEIVED = "sagaKeepReceived";

/** The name of the transient state that begins a step's next round. */
export function nextRoundState(step: string): string {
  return `${step}Again`;
}

/** The action that marks a saga with `publishResults`. It does nothing, but code without it cannot run the chart, and so cannot publish every result. */
export const NAMES_RESULTS_MARK = "sagaNamesResults";

/** The prefix of the ref of an operator's lookup. No step has a name with this prefix. */
export const LOOKUP_PREFIX = "lookup#";

/** The prefix of the context fields in which retry policies count attempts. */
export const ATTEMPT_PREFIX = "attempt_";

/** Context field that counts the failures of a step. */
export function attemptField({ name }: { readonly name: string }): string {
  return `${ATTEMPT_PREFIX}${name}`;
}

/** The context field that counts how often a command was sent again. */
export function resendField({ dataField }: { readonly dataField: string }): string {
  return attemptField({ name: dataField });
}

/** A `LIKE` pattern for the label of the timer between a step's attempts. */
export const BACKOFF_LABEL = "after.%RetryDelay";

/** A PostgreSQL regular expression that captures the step's name in the path of its `retryState`. */
export const STEP_OF_RETRY_STATE = `^${SAGA_STATES.steps}[.](?:[^.]+[.])?([^.]+)(?:Retrying|[.]retrying)$`;

/** The cause of a restart in the history. */
export const RESTART_EVENT = "operator.restart";
