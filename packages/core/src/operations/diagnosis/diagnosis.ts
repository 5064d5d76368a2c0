/**
 * The possible statuses of a diagnosed instance or subject. `blocked`: it needs an operator. `retrying`: work failed
 * and will be retried. `running`: work is in flight. `waiting`: it waits for an external event, a timer or a service's
 * limit. `unknown`: the stored data does not show why it is not advancing.
 */
export const DIAGNOSIS_STATUSES = [
  "blocked",
  "retrying",
  "unknown",
  "running",
  "waiting",
  "finished",
] as const;

/** See {@link DIAGNOSIS_STATUSES}, which lists the most urgent first. */
export type DiagnosisStatus = (typeof DIAGNOSIS_STATUSES)[number];

/** One explanation: a chain from the waiting instance to the root cause. */
export interface DiagnosedCause {
  readonly status: DiagnosisStatus;
  /** The explanation in whole sentences, with secrets masked. */
  readonly text: string;
  /** The machine at the end of the chain; absent for a dead letter without a machine. */
  readonly machineId?: string;
  readonly subject: string;
  /** The dead letter to dry-run and replay. */
  readonly letterId?: string;
  /** Set if the machine is a saga that failed. If the saga has compensated, the status is still `finished`. */
  readonly isFailedSaga?: true;
  /** Set if the instance has a next attempt that an operator can bring forward. */
  readonly canRetryNow?: true;
  /** Identifies the root cause: equal for chains that end at the same fact, however they reached it. */
  readonly root: string;
}

/** Why an instance or subject is in its current state. */
export interface Diagnosis {
  readonly status: DiagnosisStatus;
  /** The whole diagnosis as text. */
  readonly summary: string;
  /** Whether there are several independent failures, any of which may be the cause. */
  readonly isAmbiguous: boolean;
  /** At least one cause; several only if `isAmbiguous` is set. */
  readonly causes: readonly DiagnosedCause[];
}

/** Keep the most urgent causes, one per root. Failed sagas take precedence, then causes earlier in the list. */
export function toDiagnosis(found: readonly [DiagnosedCause, ...DiagnosedCause[]]): Diagnosis {
  const status =
    DIAGNOSIS_STATUSES.find((each) => found.some((cause) => cause.status === each)) ?? "unknown";
  const distinct = found
    .filter((cause) => cause.status === status)
    .sort((one, other) => Number(other.isFailedSaga ?? false) - Number(one.isFailedSaga ?? false))
    .filter((cause, at, all) => all.findIndex(({ root }) => root === cause.root) === at);
  const isAmbiguous = distinct.length > 1 && (status === "blocked" || status === "retrying");
  const causes = isAmbiguous ? distinct : distinct.slice(0, 1);
  const texts = causes.map(({ text }) => text);
  return { status, summary: isAmbiguous ? listed(texts) : texts.join(" "), isAmbiguous, causes };
}

/** Matches the space after each sentence of a chain, such as `order is waiting for payment.captured.` */
const AFTER_LINK = /(?<= waiting for \S+\.) /;

/** Format several causes as a numbered list. The prefix that all their chains share is stated once. */
function listed(texts: readonly string[]): string {
  const chains = texts.map((text) => text.split(AFTER_LINK));
  const [first = []] = chains;
  const shared = first.findIndex((link, at) =>
    chains.some((chain) => chain[at] !== link || at === chain.length - 1),
  );
  return [
    ...first.slice(0, shared),
    `There are ${texts.length} possible causes.`,
    ...chains.map((chain, at) => `(${at + 1}) ${chain.slice(shared).join(" ")}`),
  ].join(" ");
}

/** The active states, as text to follow "in". A chart without states has only its root, whose path is empty. */
export function statesText(states: readonly string[]): string {
  return states.join(" and ") || "its root state";
}
