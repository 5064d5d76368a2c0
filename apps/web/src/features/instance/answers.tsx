import { labelsOf, roundStateLabel } from "@sagascope/core/internal/sagas";
import { awaitedServiceText, type DetailedWait } from "@sagascope/core/internal/status";
import type { ReactNode } from "react";
import { PendingTimes } from "@/components/saga/pending-times.tsx";
import { eventWords, joinOr, triggerWords } from "@/lib/event-words.ts";
import { formatDuration } from "@/lib/format-duration.ts";
import { formatPlural } from "@/lib/format-number.ts";
import type { Answer } from "@/ui/page-title.tsx";
import { Countdown, Elapsed, Time } from "@/ui/time.tsx";
import {
  awaitsCancellation,
  type Call,
  callNameOf,
  callStateOf,
  findBlockingLetter,
  hasUnstorableResult,
  itemsText,
  lastErrorOf,
  type Moment,
  pivotOf,
  type Step,
  waitsForLimit,
} from "./instance.ts";

/**
 * The four summary answers about an instance: its state, its last event, the possible next states, and what it is
 * waiting for.
 */
export function answersOf(moment: Moment, now: Date, noteIds: readonly string[] = []): Answer[] {
  return [
    stateAnswer(moment),
    lastEventAnswer(moment),
    nextStatesAnswer(moment),
    waitingForAnswer(moment, now, noteIds),
  ];
}

function stateAnswer({ instance, states, step, isLive, graph }: Moment): Answer {
  const question = isLive ? "Current state" : `State at revision ${step?.revision}`;
  const answer =
    states.map((path) => roundStateLabel(path, graph) ?? path).join(" and ") || "not started";
  if (!isLive && step) return { question, answer, detail: <Time at={step.at} show="ms" /> };
  if (instance.finishedAt) {
    const took = formatDuration(
      +instance.finishedAt - +(instance.acceptedAt ?? instance.startedAt),
    );
    return {
      question,
      answer,
      detail: (
        <>
          {instance.phaseDetail === "terminated"
            ? "terminated"
            : instance.phase === "cancelled"
              ? instance.undo
                ? "undone"
                : "cancelled"
              : "ended"}{" "}
          <Time at={instance.finishedAt} />, took {took}
        </>
      ),
    };
  }
  const since = step?.at ?? instance.updatedAt;
  const doing = instance.phase === "compensating" ? "; compensating" : "";
  return {
    question,
    answer,
    detail: (
      <>
        <Elapsed lead="for" since={since} />
        {doing}
      </>
    ),
  };
}

function lastEventAnswer(moment: Moment): Answer {
  const { step } = moment;
  const question = "Last event";
  if (!step) return { question, answer: "not recorded" };
  const failure = failureOf(moment, step);
  if (failure) return { question, answer: failure, detail: causeOf(moment, step), tone: "red" };
  return {
    question,
    answer: eventWords(
      step.causeKind === "timer" ? labelsOf(moment.chart).event(step.event) : step.event,
    ),
    detail: causeOf(moment, step),
  };
}

/** Describes the error if the step was caused by a failed call; otherwise undefined. */
function failureOf(moment: Moment, step: Step): string | undefined {
  if (!step.event.startsWith("error.platform.")) return undefined;
  const call = callOfStep(moment, step);
  const words = eventWords(step.event).replace(/^error\./, "");
  const error = call && lastErrorOf(call);
  return error ? `${words} failed: ${error}` : `${words} failed`;
}

function callOfStep({ instance }: Moment, step: Step): Call | undefined {
  return step.causeKind === "effect"
    ? instance.calls.find(({ id }) => id === step.causeId)
    : undefined;
}

function causeOf(moment: Moment, step: Step): ReactNode {
  const at = <Time at={step.at} show="clock" />;
  if (step.causeKind === "timer") return <>timer fired, {at}</>;
  if (step.causeKind === "command") return <>an operator’s command, {at}</>;
  const call = callOfStep(moment, step);
  if (call)
    return (
      <>
        result of <span className="mono">{callNameOf(call)}</span>, {at}
      </>
    );
  // The type adds nothing if it is the event's name, and a limited role may not see it.
  if (!step.causeType || step.causeType === step.event) return <>received {at}</>;
  return (
    <>
      from <span className="mono">{step.causeType}</span>, {at}
    </>
  );
}

function nextStatesAnswer({ reachability, isLive, instance, chart, graph }: Moment): Answer {
  const question = isLive ? "Possible next states" : "Possible next states at that revision";
  const next = reachability.possibleNext;
  if (isLive && instance.status !== "active") return { question, answer: "none: it has finished" };
  if (isLive && awaitsCancellation(instance) && !pivotOf({ instance, chart }))
    return {
      question,
      answer: "compensation, then cancelled",
      detail: "once its calls have settled",
    };
  const targets = [...new Set(next.flatMap(({ to }) => to))];
  if (targets.length === 0) {
    return {
      question,
      answer: next.length > 0 ? "stays in this state" : "none in its chart",
    };
  }
  const events = [...new Set(next.map(({ event }) => triggerWords(event)))];
  return {
    question,
    answer: joinOr(targets.map((path) => roundStateLabel(path, graph) ?? path)),
    detail: joinOr(events),
  };
}

function waitingForAnswer(moment: Moment, now: Date, noteIds: readonly string[]): Answer {
  const { instance, isLive } = moment;
  const question = "Waiting for";
  if (!isLive)
    return { question, answer: "not evaluated for past revisions", detail: "Follow live to see." };
  if (instance.heldBecause !== undefined) {
    const detail = `Held: the worker cannot run version ${instance.version}.`;
    return { question, answer: "a worker with its code", detail, tone: "red" };
  }
  const open = instance.calls.filter(({ status }) => status === "pending" || status === "dead");
  const group = open.find(({ items }) => items !== undefined);
  const call = group ? (open.find(({ status }) => status === "dead") ?? group) : open.at(-1);
  if (call?.items && call.status === "pending" && open.some(({ child }) => child !== undefined))
    return {
      question,
      answer: `the child sagas of ${labelsOf(moment.chart).call(call.ref)}`,
      detail: itemsText(call.items),
    };
  const [wait] = instance.retries?.flatMap(({ waitingFor }) => waitingFor ?? []) ?? [];
  if (wait && call?.status !== "dead") return { question, ...awaitedService(wait) };
  if (call) return { question, ...blockingCall(call, now) };
  const letter =
    instance.shownStatus !== "completed" && // a late event's dead letter does not block a completed instance
    findBlockingLetter(instance, noteIds);
  if (letter)
    return {
      question,
      answer: "an operator: it has an open dead letter",
      detail: letter.title,
      tone: "red",
    };
  if (instance.status !== "active") {
    const hasFailed = instance.phase === "compensated" || instance.phase === "failed";
    const detail = hasFailed ? "It has ended without succeeding." : "It has ended.";
    return { question, answer: "nothing", detail };
  }
  if (instance.attention?.kind === "stuck") {
    return {
      question,
      answer: "an operator",
      detail: "Stuck: no event, timer or service call can advance it.",
      tone: "amber",
    };
  }
  return { question, ...awaitedEventOrTimer(moment) };
}

function awaitedService(wait: DetailedWait): Omit<Answer, "question"> {
  const { kind, until } = wait;
  const at = until && new Date(until);
  const details = {
    outage: (
      <>
        {at && (
          <>
            Next attempt in <Countdown dueAt={at} />.{" "}
          </>
        )}
        No action needed.
      </>
    ),
    pause: at ? (
      <>
        Until <Time at={at} />.
      </>
    ) : (
      "Until an operator resumes it."
    ),
    recovery: "No action needed.",
  };
  return { answer: awaitedServiceText(wait), detail: details[kind], tone: "amber" };
}

function blockingCall(call: Call, now: Date): Omit<Answer, "question"> {
  const error = lastErrorOf(call);
  const state = callStateOf(call, now);
  const errorDetail = error ? `last error: ${error}` : "no response yet";
  if (hasUnstorableResult(call)) {
    return {
      answer: `an operator: the result of ${callNameOf(call)} cannot be stored`,
      detail: "The call succeeded: supply its result.",
      tone: "red",
    };
  }
  if (state === "dead") {
    return {
      answer: `an operator: ${callNameOf(call)} failed after ${formatPlural(call.attempts, "attempt")}`,
      detail: error ?? "A dead letter is open.",
      tone: "red",
    };
  }
  if (call.child !== undefined)
    return {
      answer: `its child saga ${call.child?.machineId ?? ""}`.trim(),
      detail: call.child?.subject,
    };
  if (call.items) return { answer: `the items of ${call.ref}`, detail: itemsText(call.items) };
  if (call.pending)
    return {
      answer: `the provider to finish ${callNameOf(call)}`,
      detail: <PendingTimes {...call.pending} />,
    };
  if (waitsForLimit(call, now)) {
    return {
      answer: `capacity under the limits of ${call.src}`,
      detail: error ? errorDetail : "No action needed.",
    };
  }
  if (state === "waiting") {
    return {
      answer: (
        <>
          a retry of {call.src} in <Countdown dueAt={call.dueAt} />
        </>
      ),
      detail: errorDetail,
      tone: "amber",
    };
  }
  const since = call.startedAt ?? call.createdAt;
  return {
    answer: (
      <>
        {call.src}, attempt {call.attempts}, <Elapsed lead="running" since={since} />
      </>
    ),
    detail: error ? errorDetail : "No action needed yet.",
  };
}

/** The "Waiting for" answer when no call is open: the instance waits for an external event or a timer. */
function awaitedEventOrTimer({ instance, reachability, chart }: Moment): Omit<Answer, "question"> {
  if (instance.hasHeldTimer)
    return {
      answer: "an intake that is behind",
      detail: "Its timer is due, but the intake may still deliver an event that prevents it.",
      tone: "amber",
    };
  const events = reachability.possibleNext.filter(({ kind }) => kind === "event");
  const names = joinOr([...new Set(events.map(({ event }) => event))]);
  const [timer] = instance.timers;
  const late = instance.attention?.kind === "overdue";
  const detail = timer && (
    <>
      {eventWords(labelsOf(chart).event(timer.label))}: <Countdown dueAt={timer.dueAt} />
    </>
  );
  if (names !== "") return { answer: names, detail, tone: late ? "amber" : undefined };
  if (timer) return { answer: <>its timer, {detail}</>, tone: late ? "amber" : undefined };
  return { answer: "nothing", detail: "No action needed." };
}
