import { evidenceTexts } from "@sagascope/core/internal/reasons";
import { actionWords, parameterFields } from "@sagascope/core/internal/words";
import { useQuery } from "@tanstack/react-query";
import type { ReactNode } from "react";
import { describeJobAction } from "@/components/jobs/instance-job-format.ts";
import { describeAutoPause, type Job } from "@/components/jobs/job-format.ts";
import {
  actionOf,
  actionTitle,
  causeText,
  parametersOf,
  type Worded,
} from "@/components/jobs/job-words.ts";
import { formatDuration } from "@/lib/format-duration.ts";
import { formatCount, formatPlural } from "@/lib/format-number.ts";
import { paths } from "@/lib/paths.ts";
import { type RouterOutputs, useTRPC } from "@/trpc/react.tsx";
import { KeyValues } from "@/ui/card.tsx";
import { Link } from "@/ui/link.tsx";
import { Time } from "@/ui/time.tsx";

export type Approval = RouterOutputs["approvals"]["list"][number];
type ErasurePlan = NonNullable<RouterOutputs["erasure"]["dryRun"]["plan"]>;

/** For example, `Replay 209 dead letters`. */
export function approvalTitle(request: Approval): string {
  if (request.permission === "erase") return "Erase a customer";
  return `${actionTitle(wordedOf(request))}${request.machineId ? ` of ${request.machineId}` : ""}`;
}

function wordedOf({ permission, count, action, filter }: Approval): Worded {
  const kind = (action?.kind ?? permission) as Job["kind"];
  return { kind, letters: count ?? 0, action, filter: filter ?? undefined };
}

/** The details that an approver needs to decide on a request. */
export function ApprovalFacts({ request }: { readonly request: Approval }) {
  const { permission, targetId } = request;
  const isJob = permission !== "erase";
  const facts: Record<string, ReactNode> = {
    requester: request.requestedBy,
    reason: request.reason,
    project: request.project,
    action:
      permission === "operate" &&
      describeJobAction({ ...wordedOf(request), action: request.action }),
    cause: causeText(wordedOf(request)),
    effect: isJob && actionWords(actionOf(wordedOf(request))).description,
    members: isJob && <Members request={request} />,
    evidence: evidenceTexts(parametersOf(request).evidence).join(", "),
    ...Object.fromEntries(parameterFields(request.action)),
    options: isJob && permission !== "resolve" && optionWords(request.options),
    "dry run": !isJob && <ErasureDryRun id={targetId} />,
    expires: <Time at={request.expiresAt} />,
    request: request.id,
  };
  const entries = Object.entries(facts)
    .filter(([, value]) => value)
    .map(
      ([name, value]) =>
        [
          name,
          <span key={name} className="whitespace-normal wrap-anywhere">
            {value}
          </span>,
        ] as const,
    );
  return <KeyValues entries={entries} />;
}

function optionWords(options: Approval["options"]): string {
  const { force, canary, canaryWaitMs, ratePerSecond, parallel, pauseShare = 1 } = options;
  return [
    force && "forced",
    options.includeOldKeys && "answers that calls with expired keys had no effect",
    canary ? `canary size ${canary}` : "no canary",
    canaryWaitMs !== undefined &&
      `canary wait ${canaryWaitMs ? formatDuration(canaryWaitMs) : "off"}`,
    ratePerSecond ? `${ratePerSecond} per second` : "no rate limit",
    `concurrency ${parallel}`,
    `pauses ${describeAutoPause({ pauseShare })}`,
  ]
    .filter(Boolean)
    .join(", ");
}

function Members({ request }: { readonly request: Approval }) {
  const { members = [], count, dryRunId, targetId } = request;
  const more = (count ?? 0) - members.length;
  const href =
    dryRunId === null
      ? paths.deadLetters({ selection: targetId })
      : paths.replayJob(dryRunId, { which: "all" });
  return (
    <Link href={href} className="link">
      <span className="mono">{members.join(", ")}</span>
      {more > 0 && ` and ${formatCount(more)} more`}
    </Link>
  );
}

function ErasureDryRun({ id }: { readonly id: string }) {
  const plan = useQuery(useTRPC().erasure.get.queryOptions({ id })).data?.plan;
  return (
    <Link href={paths.erasure(id)} className="link">
      {plan ? planWords(plan) : "Open the dry run"}
    </Link>
  );
}

function planWords({ target, subjects, unfinished, kept = [] }: ErasurePlan): string {
  const byField = target.value === undefined ? [] : [`${target.field} ${target.value}`];
  const counts = [
    formatPlural(subjects.length, "subject"),
    formatPlural(unfinished.runningInstances, "running instance"),
    formatPlural(unfinished.openDeadLetters, "open dead letter"),
    ...(kept.length === 0 ? [] : [`${formatPlural(kept.length, "instance")} kept`]),
  ];
  const address = target.address === undefined ? [] : [target.address];
  return `${[...address, ...byField, ...(target.subjects ?? []), ...(target.include ?? [])].join(", ")}: ${counts.join(", ")}`;
}
