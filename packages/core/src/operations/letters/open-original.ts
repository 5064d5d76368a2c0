import { encodeEnvelope } from "../../envelope/encode-envelope.ts";
import { readEnvelope } from "../../envelope/read-envelope.ts";
import { stringifyTagged } from "../../kernel/json-text.ts";
import { unseal } from "../../kernel/seal/seal.ts";
import type { SealKeyRing } from "../../kernel/seal/seal-key-ring.ts";
import { errorMessage } from "../../kernel/thrown.ts";
import type { LetterRecord } from "../../ports/records.ts";
import type { ReplayOriginal } from "./check-replay.ts";

/** What a dead letter itself holds: the sealed original or, failing that, the redacted form. */
export function openOriginal(letter: LetterRecord, keys: SealKeyRing | undefined): ReplayOriginal {
  if (letter.source === "state") {
    return {
      kind: "none",
      why: "captured from a chart state: resume the instance instead, there is no envelope to replay",
    };
  }
  if (letter.sealed !== undefined && keys !== undefined) {
    try {
      return { kind: "original", text: unseal(keys, letter.sealed, letter.id).toString("utf8") };
    } catch (error) {
      return redactedForm(letter, errorMessage(error));
    }
  }
  return redactedForm(letter, "the original was not kept, since no seal key was set");
}

function redactedForm(letter: LetterRecord, why: string): ReplayOriginal {
  try {
    const text = encodeEnvelope(readEnvelope(stringifyTagged(letter.redactedEnvelope)));
    return { kind: "redacted", text, why };
  } catch {
    return { kind: "none", why };
  }
}
