import { bodyText } from "../../brokers/message-field.ts";
import { textHeaders } from "../../brokers/raw-headers.ts";
import { unwrapBody } from "../../dead-letters/body-encoding.ts";
import type { LetterCapture, Masking } from "../../dead-letters/capture.ts";
import { maskedMessageView } from "../../dead-letters/message-view.ts";
import type { RawMessage } from "../../envelope/messages/raw-message.ts";
import type { JsonObject, JsonValue } from "../../kernel/json.ts";
import { pointerNames } from "../../kernel/json-pointer.ts";
import { parseTagged, parseVerbatim, stringifyTagged } from "../../kernel/json-text.ts";
import { MASK } from "../../kernel/redaction/mask.ts";
import { ReplayRefusedError } from "../errors.ts";
import { checkEditMasks } from "./check-edit-masks.ts";
import {
  applyEdit,
  changesOf,
  type EditChange,
  type EditStep,
  MESSAGE_ROOTS,
  parseLetterEdit,
} from "./letter-edit.ts";

/** An imported message after an operator's edit. */
export interface EditedMessage {
  readonly message: RawMessage;
  readonly isBodyEdited: boolean;
  readonly removedHeaders: readonly string[];
  /** The changes that the edit made, with secrets masked. */
  readonly changes: readonly EditChange[];
  readonly warnings: readonly string[];
}

/**
 * Apply an edit to a message. Steps with paths under `/body` change a JSON body, and `remove` steps at
 * `/headers/<name>` remove headers. An edit of headers alone leaves the body's bytes unchanged. An edited body keeps
 * its compression or Schema Registry prefix.
 *
 * @param original - the message before earlier edits, whose secrets the headers may still quote
 * @throws {ReplayRefusedError} naming the step that cannot be applied
 */
export function editedMessage(
  stored: RawMessage,
  edit: unknown,
  capture: LetterCapture,
  original?: RawMessage,
): EditedMessage {
  const steps = parseLetterEdit(edit, MESSAGE_ROOTS);
  const removedHeaders = steps.flatMap((step, at) => removedHeader(stored, step, at));
  const isBodyEdited = removedHeaders.length < steps.length;
  const { body, warnings } = isBodyEdited
    ? editedBody(stored, steps, removedHeaders, capture.shown)
    : { body: stored.body, warnings: [] };
  const message = withoutHeaders({ ...stored, body }, (name) => removedHeaders.includes(name));
  const show = (one: RawMessage): JsonValue =>
    maskedMessageView(one, capture.shown, original).value;
  const changes = changesOf(steps, show(stored), show(message));
  return { message, isBodyEdited, removedHeaders, changes, warnings };
}

/** A copy of the message without the headers whose names match. */
export function withoutHeaders(
  message: RawMessage,
  isRemoved: (name: string) => boolean,
): RawMessage {
  const rawHeaders = message.rawHeaders.filter(([name]) => !isRemoved(name));
  if (rawHeaders.length === message.rawHeaders.length) return message;
  return { ...message, rawHeaders, headers: textHeaders(rawHeaders) };
}

function removedHeader({ rawHeaders }: RawMessage, { op, path }: EditStep, at: number): string[] {
  const [root, name, ...below] = pointerNames(path);
  if (root !== "headers") return [];
  if (op !== "remove" || name === undefined || below.length > 0)
    throw new ReplayRefusedError(`edit[${at}]: a header can only be removed, at /headers/<name>`);
  if (!rawHeaders.some(([found]) => found === name))
    throw new ReplayRefusedError(`edit[${at}].path '${path}' does not exist`);
  return [name];
}

function editedBody(
  stored: RawMessage,
  steps: readonly EditStep[],
  removedHeaders: readonly string[],
  capture: Masking,
): { readonly body: Uint8Array; readonly warnings: readonly string[] } {
  // Apply the header steps too, so that an error reports the failing step's position in the whole edit.
  const headers = Object.fromEntries(removedHeaders.map((name) => [name, null]));
  const { content, encoding } = unwrapBody(stored.body);
  const original = { body: parsedBody(content), headers };
  const warnings = checkEditMasks(original, steps, (document) => withMaskedBody(document, capture));
  const { body } = applyEdit(original, steps);
  if (body === undefined) throw new ReplayRefusedError("edit: the body cannot be removed");
  const bytes = Buffer.from(stringifyTagged(body));
  return { body: encoding?.encode(bytes, stored.body) ?? bytes, warnings };
}

/** Masks as `maskedMessageView` does, but at any size, so that an edit can shorten a body that is too large to show. */
function withMaskedBody(document: JsonObject, capture: Masking): JsonObject {
  const text = stringifyTagged(document.body);
  const body = /^[{[]/.test(text) ? capture.redact(parseTagged(text), undefined).value : MASK;
  return { ...document, body };
}

function parsedBody(body: Uint8Array): JsonValue {
  try {
    return parseVerbatim(bodyText(body) ?? "");
  } catch {
    // The parser's message is discarded because it quotes the body.
    throw new ReplayRefusedError("edit: the body is not JSON, so only headers can be removed");
  }
}
