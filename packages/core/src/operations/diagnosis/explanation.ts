// The facts of a diagnosis, which each interface words for itself. Errors are masked. Steps have their declared names.

import type { LetterStanding } from "../../dead-letters/advise.ts";
import type { StepProblem } from "../../dead-letters/step-problem.ts";
import type { Retry, Stop } from "../../kernel/display-status.ts";
import type { LedgerSummary } from "../../ledger/entries/ledger-summary.ts";
import type { GroupProgress } from "../../ports/item-groups.ts";
import type { LastLookup } from "../../ports/last-lookup.ts";
import type { PendingTimes } from "../../ports/pending-calls.ts";
import type { RoundStanding } from "../../sagas/round-standing.ts";
import type { PathLevel, Position, StepPlace } from "./place.ts";
import type { EndedBy, LimitFacts, ToleratedStep } from "./subject-facts.ts";
import type { Comparison } from "./usually.ts";

/** How an instance has ended. */
export interface Ending {
  /** `unsuccessful`: in a state that counts as compensated. `failed`: a saga whose step failed. */
  readonly kind:
    | "completed"
    | "failed"
    | "cancelled"
    | "terminated"
    | "unsuccessful"
    | "dead-letter-state";
  /** The step that failed, followed by the step in each descendant if it ran a child. Empty if that is not known. */
  readonly failedAt: readonly PathLevel[];
  /** The error of the last level of `failedAt`. */
  readonly error?: string | undefined;
  /** If the step of that level has `rounds`. */
  readonly round?: RoundStanding | undefined;
  /** If that level is a `forEach`, whose `error` is a summary: its first failed item. */
  readonly failedItem?: { readonly item: number; readonly error: string } | undefined;
  /** The step whose compensation failed. Its error is that of the cause's problem. */
  readonly failedCompensation?: string | undefined;
  readonly effects?: LedgerSummary | undefined;
  readonly tolerated?: readonly ToleratedStep[] | undefined;
  /** What took a machine that is not a saga to its final state, unless that has expired. */
  readonly endedBy?: EndedBy | undefined;
  /** An earlier transition after which it could no longer succeed, such as a cancellation that a refund then followed. */
  readonly turnedBy?: EndedBy | undefined;
  /** The field `reason` in the data of the event of `turnedBy`, or else of `endedBy`. For a saga: that of its `cancelAfterMs`. */
  readonly reason?: string | undefined;
  /** If `endedBy` was an event from a saga that has failed: the saga's failure. */
  readonly failedSender?: (Position & Pick<Ending, "failedAt" | "error">) | undefined;
}

/** Where an instance is. */
export interface Situation {
  /** For a dead letter without a machine, its consumer. For a subject that has only events, the last sender. */
  readonly machineId: string;
  readonly subject: string;
  readonly isStarted: boolean;
  readonly states: readonly string[];
  /** For an active instance: when it last changed, in ISO 8601. */
  readonly since?: string | undefined;
  /** The steps that a saga is at or is compensating; undefined for any other machine. */
  readonly steps?: readonly string[] | undefined;
  /** For an active saga at a step with `rounds`, or between two of them. */
  readonly round?: RoundStanding | undefined;
  /** For a saga at a `waitFor`: the events that end it, as they were declared. */
  readonly awaitedEvents?: readonly string[] | undefined;
  readonly isCompensating?: true | undefined;
  /** For an active saga that has accepted a cancellation: what its compensation waits for. */
  readonly cancellation?: "compensating" | "pivot" | "request" | "calls" | undefined;
  /** For a saga that had completed when an undo began to compensate it. */
  readonly isUndone?: true | undefined;
  /** For a saga that its `cancelAfterMs` can still cancel: when, in ISO 8601. */
  readonly cancelAt?: string | undefined;
  readonly ending?: Ending | undefined;
}

/** One hop from a waiting instance towards the cause. */
export type Link =
  /** The instance waits for an event that the next one publishes, or that one of these external `services` sends. */
  | {
      readonly kind: "awaits-event";
      readonly at: Situation;
      readonly event: string;
      readonly services?: readonly string[];
    }
  /** The next instance is a child saga of this one. */
  | ({
      readonly kind: "child";
      readonly at: Situation;
      readonly progress?: GroupProgress | undefined;
    } & StepPlace);

/** A step or call that is being retried, with what delays it. */
export interface RetryInProgress extends Retry {
  readonly limits?: LimitFacts | undefined;
  readonly progress?: GroupProgress | undefined;
}

/** The fields that any problem may have. */
interface ProblemBase extends StepPlace {
  /** The error that the service or the code threw, with its causes. Never a parent's report of its child's error. */
  readonly error?: string | undefined;
  /** If a descendant threw `error`: the levels down to it. */
  readonly thrownAt?: readonly PathLevel[] | undefined;
  /** The step's idempotency key or request id. */
  readonly key?: string | undefined;
  readonly letterId?: string | undefined;
  /** Set if an operator has retried the call or replayed its compensation, and the service definitely refused that. */
  readonly isRetryRefused?: boolean | undefined;
  /** Set if a call is retried or paused on a refusal that its code did not throw as a `NonRetryableError`. */
  readonly isUnmarkedRefusal?: true | undefined;
  /** The progress of the `forEach` that the problem is in. */
  readonly progress?: GroupProgress | undefined;
}

/** An open dead letter that no other kind of problem describes. */
interface OpenLetter {
  readonly kind: "dead-letter";
  readonly source: string;
  readonly reason: string | undefined;
  /** The type of the event, the label of the timer, or the service of the call. */
  readonly work: string;
  /** The call's id in the chart. */
  readonly ref?: string | undefined;
  readonly attempts: number;
  readonly standing: LetterStanding;
  /** Set if a machine no longer waits for the call, which may have taken effect. */
  readonly isInDoubt?: true;
  /** Set if its saga has ended without this event, which the wait `step` would have compensated. */
  readonly isUncompensated?: true;
  /** Set for an event that found no instance, if the order has no part that could still need it. */
  readonly isStray?: true;
}

interface AwaitedReply {
  readonly command: string;
  readonly service: string;
}

/** What the end of a chain is doing, or what has gone wrong there. */
export type Problem = ProblemBase &
  (
    | StepProblem
    | OpenLetter
    /** A saga failed, and has passed its compensations. */
    | { readonly kind: "step-failed" }
    /** Any other ending. */
    | { readonly kind: "ended" }
    | { readonly kind: "held"; readonly because: string }
    | { readonly kind: "no-worker" }
    /** No call, timer or event can move the instance. */
    | { readonly kind: "stuck" }
    | { readonly kind: "unexplained" }
    /**
     * The subject has only events. `event` is the last, unless `rivals` lists others that may as well be. `undocumented`: the
     * unanswered types that neither a document nor an observer names.
     */
    | (Comparison & {
        readonly kind: "last-seen";
        readonly event: string;
        readonly service: string | undefined;
        readonly isUnnamed?: true;
        readonly rivals: readonly SentEvent[];
        readonly undocumented: readonly string[];
      })
    /** The instance can no longer publish the event that the last link waits for. */
    | { readonly kind: "dead-end" }
    /** A call is in flight, waits for `limits` or for a worker (`isUnsent`), or is retried after `error`. */
    | {
        readonly kind: "call";
        readonly src: string;
        readonly limits?: LimitFacts | undefined;
        readonly isUnsent?: true;
      }
    /** The provider has accepted a call, and will finish it later. */
    | ({
        readonly kind: "pending";
        readonly src: string;
        readonly lastLookup?: LastLookup | undefined;
        /** Set if its saga no longer waits for it, so that it has no deadline. */
        readonly isFollowed?: true;
      } & PendingTimes)
    /** A `forEach` has no open item. */
    | { readonly kind: "items" }
    | { readonly kind: "retries"; readonly retries: readonly RetryInProgress[] }
    /** An event is queued, or is retried after `error`. */
    | {
        readonly kind: "event-queued";
        readonly event: string | undefined;
        readonly waitingTimer?: string | undefined;
        /** See `DeliveryFacts.keptUntil`. */
        readonly keptUntil?: string | undefined;
      }
    | { readonly kind: "awaits-child"; readonly child: Position; readonly stop?: Stop }
    | { readonly kind: "child-missing"; readonly child: Position; readonly ref: string | undefined }
    /** A timer is due, and waits for an intake. `queued` are the events that wait behind it. */
    | { readonly kind: "timer-held"; readonly queued: readonly string[] }
    | { readonly kind: "sleeping"; readonly until: string }
    | {
        readonly kind: "awaits-timer";
        readonly timer: string;
        readonly deadline: string | undefined;
        /** For a saga's `waitFor`, whose timeout this is: the events that complete the step. */
        readonly events: readonly string[];
      }
    | {
        readonly kind: "awaits-event";
        /** The envelope's type, or the chart's event if no route delivers it. */
        readonly event: string;
        /** The name by which a client sends the event, if `event` is the type that was generated from it. */
        readonly clientEvent?: string | undefined;
        /** `missed`: it was recorded, but caused no transition. `hidden`: the role may not see its producer. */
        readonly producer: "external" | "none" | "hidden" | "unrouted" | "missed";
        readonly services: readonly string[];
        /** With `none`: the machines that publish it, but have no known instance in the story. */
        readonly machines?: readonly string[] | undefined;
        /** If the instance computes the event that the last link waits for: the other events that may lead to it. */
        readonly alternatives?: readonly string[] | undefined;
        /** With `unrouted`: the name under which a route delivers the type that the chart uses as its event. */
        readonly routedAs?: string | undefined;
      }
    | (AwaitedReply & {
        readonly kind: "awaits-reply";
        /** The reply that completes the request. */
        readonly success?: string | undefined;
        readonly deadline?: string | undefined;
        /** The relay that has yet to deliver the command. */
        readonly relay?: string | undefined;
      })
    | (AwaitedReply & { readonly kind: "command-undelivered"; readonly consumer: string })
    | (AwaitedReply & { readonly kind: "command-unrouted"; readonly topic: string })
    | (AwaitedReply & { readonly kind: "reply-unrouted"; readonly event: string })
  );

/** The problem of one kind. */
export type ProblemOf<Kind extends Problem["kind"]> = Extract<Problem, { readonly kind: Kind }>;

/** A chain from the diagnosed instance to a problem. */
export interface Explanation {
  /** Empty if the diagnosed instance has the problem itself. */
  readonly links: readonly Link[];
  /** The instance that has the problem. */
  readonly at: Situation;
  readonly problem: Problem;
  /** Set if the problem is a dead letter that does not block the instance. */
  readonly isAside?: true | undefined;
  /** On the last cause, with `isAside`: the instance's calls that meanwhile wait for a paused or unavailable service. */
  readonly waitingCalls?: readonly Retry[] | undefined;
  /** Set if the chain begins under another subject of the story. */
  readonly isElsewhere?: true | undefined;
  /** With `isElsewhere`, if all instances of the diagnosed subject have ended: the one that best says how. */
  readonly subjectEnd?: Situation | undefined;
  /** For an instance that has ended: the active instance under another subject that keeps its story open. */
  readonly continuesIn?: Position | undefined;
  /** Why another event that the instance waits for can no longer be published. */
  readonly deadEnd?: Explanation | undefined;
  /** For a wait: what else would move the first instance of the chain. */
  readonly exits?: Exits | undefined;
  /** For a subject without an instance: the services that receive one of its events, and have sent none. */
  readonly silent?: readonly ServiceEvent[] | undefined;
  /** For a subject without an instance: the package that all its services' types share, which the text leaves out. */
  readonly typePackage?: string;
  /** Set for an imported dead letter if nothing shows whether the subject depends on its service. */
  readonly doubt?: Doubt | undefined;
  /** On the last cause: the subject's imported dead letters that, by its documents or chart, do not hold it up. */
  readonly otherFailures?: readonly OtherFailure[] | undefined;
  /** On the last cause: the dead letters that are only notes. They need an operator, but hold nothing up. */
  readonly lateEvents?: readonly LateEvent[] | undefined;
  /** On the last cause: the instances that still wait, although the order has ended without success. */
  readonly leftWaiting?: readonly Situation[] | undefined;
}

/** An imported dead letter that is no cause. */
interface OtherFailure extends ServiceEvent {
  readonly letterId: string;
  /** The event with which the order has ended since, so that a replay is not advised. */
  readonly endedBy?: string;
}

/** An event or call that the order does not need. `event` is a call's service, and `reason` is that of its dead letter. */
export interface LateEvent extends Position {
  readonly event: string;
  readonly reason: string;
  /** Why it is open, as a clause. */
  readonly why: string;
  readonly letterId: string;
  /** Set if a replay would change nothing. */
  readonly isSpent?: true;
}

/** Why it is unknown whether a subject depends on a service, and which of the subject's events have been seen. */
export interface Doubt {
  readonly documents: "missing" | "hidden";
  readonly seen: readonly SentEvent[];
}

/** The type of an event, and the external service that sent it. */
export interface SentEvent {
  readonly event: string;
  readonly service: string | undefined;
  /** Set if `service` is only called after an exchange, a topic or a routing key. */
  readonly isUnnamed?: true;
}

/** An external service, and the type of an event that it receives. The type of a dead letter may be empty. */
export interface ServiceEvent {
  readonly service: string;
  readonly event: string;
}

/** The other ways out of an instance's state. */
export interface Exits {
  readonly events: readonly string[];
  /** When its earliest timer is due, in ISO 8601. */
  readonly deadline?: string | undefined;
  /** The one of `events` that fails a saga. */
  readonly rejection?: string | undefined;
  /** What a saga does when its step times out. */
  readonly onTimeout?: "fail" | "continue" | undefined;
  /** The state that the timer of any other machine leads to, if that is certain. */
  readonly timerTarget?: string | undefined;
}
