import type { Redactor } from "@sagascope/core";
import { InvalidConfigError } from "@sagascope/core/errors";
import { createDisplayRedaction, readDeclaredNames } from "@sagascope/core/internal";
import { fromPrisma } from "@sagascope/core/postgres";
import type { PrismaClient } from "@sagascope/database";
import { listRedactionRules } from "./list-redaction-rules.ts";

/** One masked part of a payload, and the reason it was masked. */
export interface MaskedPart {
  /** JSON Pointer. */
  readonly path: string;
  /** `key`: matched by the key's name. `value`: matched by a pattern, under any key. */
  readonly by: "key" | "value";
}

export interface RedactionPreview {
  /** The masked payload, as JSON. */
  readonly text: string;
  readonly masked: readonly MaskedPart[];
}

/** The rules to preview: entered by the user, a machine's, or the shared ones for data that belongs to no machine. */
export type PreviewRedactionRules =
  | {
      readonly kind: "typed";
      readonly extraKeys: readonly string[];
      readonly allowedKeys: readonly string[];
      readonly emails: boolean;
    }
  | { readonly kind: "machine"; readonly machineId: string }
  | { readonly kind: "shared" };

/** A redactor, and a copy of it with value patterns turned off. */
export interface PreviewRedactors {
  readonly whole: Redactor;
  readonly byKey: Redactor;
}

export async function createPreviewRedactors(
  prisma: PrismaClient,
  rules: PreviewRedactionRules,
): Promise<PreviewRedactors> {
  if (rules.kind === "typed") {
    const { kind: _typed, ...typed } = rules;
    const redactorOf = (settings: object): Redactor =>
      createDisplayRedaction([{ machineId: undefined, settings }]).shared;
    return {
      whole: redactorOf(typed),
      byKey: redactorOf({ ...typed, values: false }),
    };
  }
  const stored = await listRedactionRules(prisma);
  const names = await readDeclaredNames(fromPrisma(prisma));
  const keyOnlyRules = stored.map(({ machineId, settings }) => ({
    machineId,
    settings: { ...settings, values: false },
  }));
  const machineId = rules.kind === "machine" ? rules.machineId : undefined;
  return {
    whole: createDisplayRedaction(stored, () => names).of(machineId),
    byKey: createDisplayRedaction(keyOnlyRules, () => names).of(machineId),
  };
}

/**
 * Report what would be masked in a payload. The payload is never stored or logged.
 *
 * @throws {InvalidConfigError} if it is not JSON; the message does not quote it
 */
export function previewRedaction(payload: string, redactors: PreviewRedactors): RedactionPreview {
  const value = parse(payload);
  const redacted = redactors.whole.redact(value);
  const byKey = new Set(redactors.byKey.redact(value).paths);
  return {
    text: JSON.stringify(redacted.value, undefined, 2),
    masked: redacted.paths.map((path) => ({ path, by: byKey.has(path) ? "key" : "value" })),
  };
}

function parse(payload: string): unknown {
  try {
    return JSON.parse(payload);
  } catch {
    throw new InvalidConfigError("payload", "must be JSON");
  }
}
