import { maskLetter } from "../../../dead-letters/letter-display.ts";
import { messageView } from "../../../dead-letters/message-view.ts";
import { unpackMessage } from "../../../dead-letters/stored-message.ts";
import type { JsonObject, JsonValue } from "../../../kernel/json.ts";
import { isPointer, valueAt } from "../../../kernel/json-pointer.ts";
import { parseTagged } from "../../../kernel/json-text.ts";
import { findOpeningKey, unseal } from "../../../kernel/seal/seal.ts";
import type { SealKeyRing } from "../../../kernel/seal/seal-key-ring.ts";
import { errorMessage } from "../../../kernel/thrown.ts";
import { OperationRefusedError } from "../../../operations/errors.ts";
import { checkedReason } from "../../../operations/jobs/job-request.ts";
import { appendAudit } from "../audit/append-audit.ts";
import { readDisplayRedaction } from "../projects/read-redaction.ts";
import type { Sql, SqlPool } from "../sql.ts";
import type { OriginalColumn } from "./find-edits.ts";

const FIND_SEALED = `
  SELECT source, machine_id AS "machineId", envelope, sealed, seal_key_id AS "keyId", redacted_paths AS "redactedPaths", original, original_sealed AS "originalSealed"
  FROM sagascope.dead_letter WHERE id = $1`;
const NOTIFY_CHANGE = `SELECT pg_notify('sagascope_change', '{"a":1}')`;
const PATHS_MAX = 100;
/** The paths below this one point into the edited message. */
const EDITED = "/edited";

/** A request to reveal fields of a sealed original. */
export interface UnsealRequest {
  readonly id: string;
  /** JSON Pointers into the envelope; those into its edited version begin with `/edited`. Default: everything that was masked. */
  readonly paths?: readonly string[];
  readonly actor: string;
  readonly reason?: string;
}

/** One field of an original, as it was sent. */
export interface UnsealedField {
  readonly path: string;
  /** The field's value; absent if the original has no such field. */
  readonly value?: JsonValue;
}

interface Sealed extends OriginalColumn {
  readonly source: string;
  readonly machineId: string | null;
  readonly sealed: Uint8Array | null;
  readonly keyId: string | null;
  readonly original: OriginalColumn | null;
  readonly originalSealed: Uint8Array | null;
}

/**
 * Decrypt fields of a dead letter's original. The actor, reason and fields are audited before anything is returned. Refusals are audited too.
 *
 * @throws {OperationRefusedError} if the dead letter, its original or the key is missing, or a path is malformed
 * @throws {ReplayRefusedError} if no reason is given
 */
export async function unsealLetter(
  sql: SqlPool,
  keys: SealKeyRing | undefined,
  request: UnsealRequest,
): Promise<readonly UnsealedField[]> {
  const reason = checkedReason("unseal", request.reason);
  const { id, actor, paths: asked } = request;
  const wrong = asked?.find((path) => !isPointer(path));
  if (wrong !== undefined) throw refused(`'${wrong}' is not a JSON Pointer, such as /data/card`);
  if ((asked?.length ?? 0) > PATHS_MAX) throw refused(`at most ${PATHS_MAX} fields at once`);
  const opened = await open(sql, keys, id);
  const fields = opened.kind === "opened" ? (asked ?? opened.redactedPaths) : [];
  const detail: JsonObject =
    opened.kind === "opened" ? { fields, keyId: opened.keyId } : { why: opened.why };
  const outcome = opened.kind === "opened" ? "unsealed" : "refused";
  const target = `dead letter ${id}`;
  await sql.transaction("audit unsealing", async (tx) => {
    await appendAudit(tx, [{ actor, action: "unseal", target, ...reason, outcome, detail }]);
    await tx.query("notify of changes", NOTIFY_CHANGE);
  });
  if (opened.kind === "closed") throw refused(opened.why);
  return fields.map((path) => {
    const value =
      opened.edited && `${path}/`.startsWith(`${EDITED}/`)
        ? fieldOf(opened.edited, path.slice(EDITED.length))
        : opened.original && fieldOf(opened.original, path);
    return value === undefined ? { path } : { path, value: value as JsonValue };
  });
}

interface Version {
  readonly envelope: unknown;
  /** A broker message as it is displayed. Its properties are found by name, whereas the sealed form lists them. */
  readonly view: unknown;
}

function fieldOf({ envelope, view }: Version, path: string): unknown {
  return (
    valueAt(path.startsWith("/properties/") ? view : undefined, path) ?? valueAt(envelope, path)
  );
}

type Opened =
  | {
      readonly kind: "opened";
      /** Undefined if only the edit can be unsealed. */
      readonly original: Version | undefined;
      readonly edited?: Version;
      readonly keyId: string;
      readonly redactedPaths: readonly string[];
    }
  | { readonly kind: "closed"; readonly why: string };

async function open(sql: Sql, keys: SealKeyRing | undefined, id: string): Promise<Opened> {
  const [row] = await sql.query<Sealed>("find sealed original", FIND_SEALED, [id]);
  if (row === undefined) return { kind: "closed", why: `no dead letter with id '${id}'` };
  if (row.sealed === null) return { kind: "closed", why: "the original was not kept" };
  if (keys === undefined) return { kind: "closed", why: "no seal keys are configured" };
  const versionOf = (sealed: Uint8Array): Version => {
    const bytes = unseal(keys, sealed, id);
    const isMessage = row.source === "external" || row.source === "intake";
    const view = isMessage ? messageView(unpackMessage(bytes).message) : undefined;
    const envelope = row.source === "external" ? view : parseOrText(bytes.toString("utf8"));
    return { envelope, view };
  };
  const redactor = (await readDisplayRedaction(sql)).of(row.machineId ?? undefined);
  // More is masked on display than at capture, such as addresses.
  const maskedPathsOf = ({ envelope, redactedPaths }: OriginalColumn): readonly string[] =>
    maskLetter({ envelope, redactedPaths, snapshot: null, errors: [] }, redactor).redactedPaths;
  try {
    const { originalSealed } = row;
    const redactedPaths = maskedPathsOf(row);
    const opened = { kind: "opened", keyId: row.keyId ?? "" } as const;
    const stored = versionOf(row.sealed);
    if (row.original === null) return { ...opened, original: stored, redactedPaths };
    const isKept = originalSealed && findOpeningKey(keys, originalSealed, id) !== undefined;
    return {
      ...opened,
      original: isKept ? versionOf(originalSealed) : undefined,
      edited: stored,
      redactedPaths: [
        ...(isKept ? maskedPathsOf(row.original) : []),
        ...redactedPaths.map((path) => `${EDITED}${path}`),
      ],
    };
  } catch (error) {
    return { kind: "closed", why: errorMessage(error) };
  }
}

/** An original that is not JSON is shown as plain text, under the empty pointer. */
function parseOrText(text: string): unknown {
  try {
    return parseTagged(text);
  } catch {
    return text;
  }
}

function refused(problem: string): OperationRefusedError {
  return new OperationRefusedError(`unseal: ${problem}`);
}
