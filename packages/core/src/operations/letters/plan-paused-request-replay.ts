import type { CheckName } from "../../dead-letters/check-codes.ts";
import { atEngineTime } from "../../kernel/engine-time.ts";
import { buildStepCommit, type StepCause } from "../../planner/build-step-commit.ts";
import { findPausedRequest, RESEND_EVENT, resendStep } from "../../planner/saga/paused-request.ts";
import type { CommandRecord, LetterRecord } from "../../ports/records.ts";
import { pausedRequestIdOf } from "../../ports/saga-work-keys.ts";
import type { ChartRequest } from "../../sagas/chart-requests.ts";
import { describeStep } from "../describe-step.ts";
import { type Finding, finding, statusText } from "../findings.ts";
import { failureOf } from "../instances/action-context.ts";
import { parentIn, unawaitedFindings } from "../instances/family.ts";
import type { Planning } from "../operation-dependencies.ts";
import type { Proposal } from "./conclude.ts";

/** Replay the dead letter of a paused request: send its command again, with the same request id. */
export function planPausedRequestReplay(
  { env, facts }: Planning,
  command: CommandRecord,
  letter: LetterRecord,
): Proposal {
  const key = { machineId: letter.consumer, subject: letter.subject };
  const refuse = (name: CheckName, why: string): Proposal => ({
    findings: [finding(name, "refusal", why)],
    facts: key,
  });
  const member = facts.member(key);
  if (member?.instance === undefined)
    return refuse("Instance", "the instance no longer exists: resolve the dead letter instead");
  const { instance, lookup } = member;
  if (instance.status !== "active") return refuse("Instance", statusText(instance.status));
  if (lookup.kind === "missing") return refuse("Version", lookup.why);
  const { runtime } = lookup;
  const paused = findPausedRequest(runtime, instance);
  if (paused === undefined || paused.requestId !== pausedRequestIdOf(letter))
    return refuse(
      "Request",
      "the saga is no longer paused at this request: resolve the dead letter instead",
    );
  const { request } = paused;
  const parent = parentIn(facts, instance);
  const cause: StepCause = {
    kind: "command",
    id: command.id,
    event: RESEND_EVENT,
    causeEventId: letter.envelopeId ?? command.id,
    causeDepth: 0,
    correlationId: instance.correlationId,
  };
  try {
    return atEngineTime(env.clock, (): Proposal => {
      const step = resendStep(runtime, instance, request);
      const writes = buildStepCommit(env, runtime, key.subject, instance, step, cause, []);
      const outcome = "processed";
      const prediction = {
        ...describeStep(env, key.machineId, instance, { outcome, step }),
        outcome,
      } as const;
      return {
        findings: [resendFinding(request), ...unawaitedFindings(parent)],
        facts: key,
        prepare: () => ({
          prediction,
          perform: () => ({ writes, resolves: { resolution: "replayed" } }),
        }),
      };
    });
  } catch (error) {
    const why = failureOf({ env, command, instance }, error)?.message;
    return refuse(
      "Request",
      `the data of '${request.command}' could not be computed (${why}): deploy a fix, then replay`,
    );
  }
}

export function resendFinding({ command, service }: ChartRequest): Finding {
  const detail = `'${command}' is sent to ${service} again, with the same requestid; the dead letter reopens if the saga pauses again`;
  return finding("Request", "fine", detail);
}
