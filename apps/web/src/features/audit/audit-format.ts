import { actionWords, outcomeWords } from "@sagascope/core/internal/words";
import { STANDING_STYLES } from "@/components/command/verdict.ts";
import { formatPlural } from "@/lib/format-number.ts";
import { paths } from "@/lib/paths.ts";
import type { RouterOutputs } from "@/trpc/react.tsx";
import type { Tone } from "@/ui/state-table.ts";

export type AuditRow = RouterOutputs["audit"]["list"]["rows"][number];
/** The result of verifying the audit log's hash chain. */
export type Verification = RouterOutputs["audit"]["verification"];

/** The entries that record no operator command. */
const ACTIONS: Readonly<Record<string, string>> = {
  "alerts.channel": "edit an alert channel",
  "alerts.rule": "edit an alert rule",
  "alerts.test": "test an alert channel",
  approval: "second-person approval",
  "asyncapi.forget": "delete a document",
  "asyncapi.import": "import a document",
  "asyncapi.public": "change document visibility",
  "audit.check": "verify the audit log",
  "client.cancel": "cancel through the client API",
  "client.send": "send an event through the client API",
  "client.start": "start through the client API",
  "client.undo": "undo through the client API",
  "client.wake": "wake through the client API",
  erase: "erase a customer",
  "feed forget": "delete a feed",
  "feed move": "move a feed",
  note: "add a note to an instance",
  "orders.resolve": "resolve overtaken orders",
  "replay-job": "run a bulk job",
  reseal: "reseal",
  "accept-key-loss": "accept the loss of a seal key",
  "role.remove": "remove a role",
  "role.save": "save a role",
  "schedule pause": "pause a schedule",
  "schedule resume": "resume a schedule",
  "schedule run": "run a schedule now",
  "scheduled cancel": "cancel a scheduled event",
  "service pause": "pause a service",
  "service resume": "resume a service",
  start: "start an instance",
  "token create": "create a token",
  "token revoke": "revoke a token",
  unseal: "see masked fields",
  "user.accept_invitation": "accept an invitation",
  "user.add_second_factor": "add a second factor",
  "user.change_password": "change a password",
  "project set-schema": "change a project's schema setting",
  "user.change_role": "change a user's role",
  "user.create_first_admin": "create the first admin",
  "user.disable": "disable a user",
  "user.enable": "enable a user",
  "user.end_sessions": "end sessions",
  "user.flag_unverified_identity": "flag an unverified identity",
  "user.invite": "invite a user",
  "user.remove_invitation": "remove an invitation",
  "user.remove_second_factor": "remove a second factor",
  "user.remove_unproven_password": "remove an unverified password",
  "user.remove_unverified_identity": "unlink an unverified identity",
  "user.renew_recovery_codes": "renew recovery codes",
  "user.reset_password": "reset a password",
  "user.review": "review accounts",
  "user.set_password": "set a password from a link",
  "user.sign_in": "sign in",
  "view.unshare": "delete a shared view",
  "worker hand-back": "release leases",
};

/** Falls back to the raw name for an action that this version does not know. */
export function auditActionLabel(action: string, name?: string): string {
  if (name) return name.charAt(0).toLowerCase() + name.slice(1);
  return ACTIONS[action] ?? actionWords(action).label.toLowerCase();
}

/** The stored actions that several buttons share. */
const SHARED_ACTIONS: Readonly<Record<string, string>> = {
  replay: "replay, retry a call or undo",
  resolve: "resolve or record an answer",
  resume: "resume or retry a step",
  retry: "retry now or ask now",
  skip: "skip or continue",
};

export function auditFilterLabel(action: string): string {
  return SHARED_ACTIONS[action] ?? auditActionLabel(action);
}

const LETTER_TARGET = /^dead letter (.+)$/;
const JOB_TARGET = /^replay job (.+)$/;
const ERASURE_TARGET = /^erasure (.+)$/;
const NAMED_TARGET = /^([a-z_]+):(.+)$/;
const CALL_TARGET = /^(service call|approval) (.+)$/;

/** A row's target, with a link if the console has a page for it. */
export function describeAuditTarget(row: Pick<AuditRow, "target" | "targetEmail" | "detail">): {
  readonly kind: string;
  readonly name: string;
  readonly href: string | undefined;
} {
  const jobId = JOB_TARGET.exec(row.target)?.[1];
  if (jobId !== undefined) return { kind: "replay job", name: jobId, href: paths.replayJob(jobId) };
  const erasureId = ERASURE_TARGET.exec(row.target)?.[1];
  if (erasureId !== undefined)
    return { kind: "erasure", name: erasureId, href: paths.erasure(erasureId) };
  if (row.targetEmail !== undefined) return { kind: "", name: row.targetEmail, href: undefined };
  const { name: tokenName } = (row.detail.value ?? {}) as Readonly<Record<string, unknown>>;
  if (row.target.startsWith("token ") && typeof tokenName === "string")
    return { kind: "", name: `token ${tokenName}`, href: undefined };
  const letterId = LETTER_TARGET.exec(row.target)?.[1];
  if (letterId === undefined) {
    const [, kind = "", name = row.target] =
      NAMED_TARGET.exec(row.target) ?? CALL_TARGET.exec(row.target) ?? [];
    return { kind, name, href: undefined };
  }
  const detail = row.detail.value as { readonly subject?: unknown } | null;
  const subject = typeof detail?.subject === "string" ? ` of ${detail.subject}` : "";
  return { kind: `dead letter${subject}`, name: letterId, href: paths.deadLetter(letterId) };
}

type AuditOutcome = { readonly words: string; readonly tone: Tone };

const OUTCOMES: Readonly<Record<string, AuditOutcome>> = {
  resolved: { words: "resolved", tone: "green" },
  whole: { words: "intact", tone: "green" },
  broken: { words: "broken", tone: "red" },
  "limit reached": { words: "limit reached", tone: "amber" },
  // A request for approval or for an erasure has the stored name of a replay's outcome.
  requested: { words: "requested", tone: "plain" },
};

/** An outcome's label and colour. */
export function describeAuditOutcome(
  outcome: string,
  row?: Pick<AuditRow, "action" | "detail">,
): AuditOutcome {
  // Only an entry that records sending an imported message holds a digest of that message.
  const isSend = row?.action !== "put-back" && Object(row?.detail.value).sha256 !== undefined;
  const { text, standing } = outcomeWords(outcome, isSend ? "resend" : row?.action);
  return OUTCOMES[outcome] ?? { words: text, tone: STANDING_STYLES[standing].tone };
}

/** For example, `4,812 records, intact`. */
export function describeManualCheck({
  checked,
  isPartial,
  brokenSeq,
}: Pick<Verification, "checked" | "isPartial" | "brokenSeq">): string {
  const records = `${isPartial ? "the newest " : ""}${formatPlural(checked, "record")}`;
  return `${records}, ${brokenSeq === undefined ? "intact" : `row ${brokenSeq} fails verification`}`;
}

export function describeChainVerification({ checked, isPartial, brokenSeq }: Verification): {
  readonly isSound: boolean;
  readonly words: string;
} {
  if (brokenSeq !== undefined) {
    return {
      isSound: false,
      words: `Row ${brokenSeq} fails verification: it or the previous row was changed or is missing.`,
    };
  }

  const count = checked.toLocaleString("en-GB");
  if (checked === 0) return { isSound: true, words: "No rows yet" };
  return {
    isSound: true,
    words: isPartial
      ? `The newest ${count} rows verified; older rows were not checked`
      : `${checked === 1 ? "1 row" : `All ${count} rows`} verified`,
  };
}
