// The troubled states of the matrix. In each of them, the step `charge` is the one in trouble.
import { type Saga, type Stage, type Step, TICK_MS } from "../simulation/scenario.ts";
import type { Script } from "./bank.ts";

/** The timeout of every call, request and compensation. */
export const TIMEOUT_MS = 0.5 * TICK_MS;

/** Until it is fixed, the sleep after the charge gets no date. */
export const bug: { isFixed: boolean } = { isFixed: false };

export interface Trouble {
  readonly name: string;
  readonly saga: Saga;
  readonly isInChild: boolean;
  readonly script: Script;
  /** What happens after the start: a `timeout`, a short `pause`, the `deadline` of a pending call, a `charge` that takes effect without an answer, the `fix` of {@link bug}, or a command by its name. */
  readonly story: readonly string[];
}

function step(name: string, options: Partial<Step> = {}): Step {
  return {
    name,
    provider: "bank",
    timeoutMs: TIMEOUT_MS,
    attempts: 1,
    keyPerAttempt: false,
    compensation: "afterSuccess",
    compensationAttempts: 1,
    ...options,
  };
}

function single(name: string, options?: Partial<Step>): Stage {
  return { kind: options?.isRequest ? "request" : "step", name, steps: [step(name, options)] };
}

const asking = { keys: "lookup" } as const;
const final = { compensation: "none" } as const;
const around = (stage: Stage) => [single("reserve"), stage, single("ship")];
const item = (at: number) => step(`charge[${at}]`, { ...asking, group: "charge" });

const CALL = around(single("charge", asking));
const REQUEST = around(single("charge", { isRequest: true }));
const ITEM = around({ kind: "forEach", name: "charge", steps: [item(0), item(1)] });
const BRANCH = around({
  kind: "parallel",
  name: "both",
  steps: [step("insure"), step("charge", asking)],
});
const PAUSING = around(single("charge", { ...asking, pauseOn: "any-error" }));
const PAUSING_REQUEST = around(single("charge", { isRequest: true, pauseOn: "any-error" }));
const LATER = around(single("charge", { ...asking, pends: true, pauseOn: "retryable-error" }));
const PAUSING_ITEM = around({
  kind: "forEach",
  name: "charge",
  steps: [
    { ...item(0), pauseOn: "any-error" },
    { ...item(1), pauseOn: "any-error" },
  ],
});
const ABANDONING = around(single("charge", { ...asking, pends: true }));
const CAUTIOUS = around(single("charge", { compensation: "alsoOnFailure" }));
const RETRYING = around(single("charge", { attempts: 2 }));
const until = (): number => (bug.isFixed ? 0 : Number.NaN);
const SLEEP: Stage = { kind: "sleep", name: "cool", steps: [step("cool", { ...final, until })] };
const BUGGY = around(single("charge")).toSpliced(2, 0, SLEEP);
const BUGGY_REQUEST = REQUEST.toSpliced(2, 0, SLEEP);
const PIVOT = [
  single("reserve"),
  single("charge", { ...asking, ...final, isPivot: true, pauseOn: "any-error" }),
  single("ship", final),
];
const PAST_PIVOT = [
  single("reserve"),
  single("confirm", { ...final, isPivot: true }),
  single("charge", { ...asking, ...final }),
];

const SILENT: Script = { charge: "queues", "charge[1]": "queues" };
const REFUND_SILENT: Script = {
  ship: "declines",
  "undo charge": "queues",
  "undo charge[1]": "queues",
};
const REFUND_REFUSED: Script = { ship: "declines", "undo charge": "declines" };

/** Long enough for a reply that cannot be processed to become a dead letter. */
const DELIVERY_RETRIES: readonly string[] = Array(6).fill("timeout");

const STATES: Readonly<Record<string, readonly [readonly Stage[], Script, ...string[]]>> = {
  "unknown call": [CALL, SILENT, "timeout"],
  "unknown request": [REQUEST, SILENT, "timeout"],
  "unknown item": [ITEM, SILENT, "timeout"],
  "unknown branch": [BRANCH, SILENT, "timeout"],
  "answered call": [CALL, SILENT, "timeout", "resolve no-effect"],
  "found charge": [CALL, SILENT, "timeout", "charge", "lookup"],
  "paused call": [PAUSING, SILENT, "timeout"],
  "cancelled paused call": [PAUSING, SILENT, "timeout", "compensate"],
  "bug after a call": [BUGGY, {}, "fix"],
  "bug after a request": [BUGGY_REQUEST, {}, ...DELIVERY_RETRIES, "fix"],
  "pending call": [LATER, { charge: "pends" }, "pause"],
  "pending call past its deadline": [LATER, { charge: "pends" }, "deadline"],
  "call with a follow-up": [ABANDONING, { charge: "pends" }, "deadline", "lookup", "pause"],
  "pending refund": [LATER, { ship: "declines", "undo charge": "pends" }, "pause"],
  "overdue refund": [LATER, { ship: "declines", "undo charge": "pends" }, "deadline", "pause"],
  "paused request": [PAUSING_REQUEST, SILENT, "timeout"],
  "paused pivot": [PIVOT, SILENT, "timeout"],
  "retrying after the pivot": [PAST_PIVOT, SILENT, "timeout"],
  "stopped after the pivot": [PAST_PIVOT, { charge: "declines" }],
  "call in backoff": [RETRYING, SILENT, "timeout"],
  "overdue request": [REQUEST, SILENT],
  "refused refund": [CALL, REFUND_REFUSED],
  "refused refund of an unknown call": [
    CAUTIOUS,
    { ...SILENT, "undo charge": "declines" },
    "timeout",
  ],
  "timed-out replay": [
    CALL,
    { ...SILENT, "undo charge": "queues" },
    "timeout",
    "replay",
    "timeout",
  ],
  "timed-out refund": [CALL, REFUND_SILENT, "timeout"],
  "timed-out refund request": [REQUEST, REFUND_SILENT, "timeout"],
  "timed-out item refund": [ITEM, REFUND_SILENT, "timeout"],
  "skipped refund": [CALL, REFUND_SILENT, "timeout", "skip kept"],
  "skipped refund request": [REQUEST, REFUND_SILENT, "timeout", "skip kept"],
  "replayed refund request": [
    REQUEST,
    { ...SILENT, ...REFUND_SILENT },
    "timeout",
    "charge",
    "replay",
    "resolve kept",
  ],
  "skipped refund of a restarted saga": [
    CALL,
    { ...SILENT, ...REFUND_SILENT },
    "timeout",
    "charge",
    "resolve kept",
    "restart",
    "timeout",
    "skip kept",
  ],
  "completed order": [CALL, {}],
  "order completed by a skip": [PAUSING, SILENT, "timeout", "skip"],
  "paused call of defineSaga": [PAUSING, SILENT, "timeout"],
  "paused item of defineSaga": [PAUSING_ITEM, SILENT, "timeout"],
  "paused pivot of defineSaga": [PIVOT, SILENT, "timeout"],
  "pending call of defineSaga past its deadline": [LATER, { charge: "pends" }, "deadline"],
};

/** Each state in a saga of its own, and in the child of an order. A child cannot be restarted by itself. */
export const TROUBLES: readonly Trouble[] = Object.entries(STATES).flatMap(
  ([name, [stages, script, ...story]], at) => {
    const saga: Saga = {
      name: `payment${at}`,
      stages,
      layouts: [stages],
      pausesOnBugs: stages.includes(SLEEP),
      isDefined: name.includes("defineSaga"),
    };
    const above = [single("hold"), single("pay", { child: saga }), single("deliver")];
    const parent: Saga = { name: `order${at}`, stages: above, layouts: [above] };
    return [
      { name, saga, isInChild: false, script, story },
      { name: `${name} in a child`, saga: parent, isInChild: true, script, story },
    ].filter(({ isInChild }) => !(isInChild && story.includes("restart")));
  },
);
