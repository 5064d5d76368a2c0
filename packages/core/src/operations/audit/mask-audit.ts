import { isJsonObject, type JsonValue } from "../../kernel/json.ts";
import { displayRedactorOf } from "../../kernel/redaction/personal-data.ts";
import { redactWhatFits } from "../../kernel/redaction/redact-what-fits.ts";
import { createRedactor } from "../../kernel/redaction/redactor.ts";

/** The entries about accounts and settings, whose e-mail addresses are those of the console's users. */
const OF_ACCOUNTS = /^(?:user|role|token|alerts|view)\b/;
/** The fields of a detail that name a subject or a user. */
const READABLE_FIELDS = ["subject", "subjects", "requestedBy", "assignee"];

const ofAccounts = createRedactor();
const ofOthers = displayRedactorOf({}, undefined, ({ readable }) => readable);

interface StoredEntry {
  readonly actor: string;
  readonly action: string;
  readonly target: string;
  readonly reason?: string | null | undefined;
  /** JSON text. */
  readonly detail: string;
}

/**
 * Mask an audit entry for display, by the built-in rules: a machine's own rules were applied when the entry was written.
 * The addresses that identify its actor, its target and its subject stay readable.
 */
export function maskAuditEntry(entry: StoredEntry): {
  readonly target: string;
  readonly reason: string | null;
  readonly detail: { readonly value: JsonValue; readonly masked: number };
} {
  const { actor, action, target, reason } = entry;
  const detail = JSON.parse(entry.detail);
  const readable = [actor, target, ...READABLE_FIELDS.flatMap((field) => detail?.[field])].filter(
    (text) => typeof text === "string" && text.includes("@"),
  );
  const redactor = OF_ACCOUNTS.test(action) ? ofAccounts : ofOthers;
  const mask = (part: unknown): { readonly value: JsonValue; readonly masked: number } => {
    const { value, paths } = redactWhatFits(redactor, { readable, part });
    const masked = paths.filter((path) => !path.startsWith("/readable")).length;
    return { value: isJsonObject(value) ? (value.part ?? null) : value, masked };
  };
  return {
    target: String(mask(target).value),
    reason: reason == null ? null : String(mask(reason).value),
    detail: mask(detail),
  };
}
