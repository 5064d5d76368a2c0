import type { Redactor } from "@sagascope/core";
import type { DisplayRedaction } from "@sagascope/core/internal";
import { isAfterSuccess, maskError } from "@sagascope/core/internal";
import { z } from "zod";

const errorSchema = z.object({
  name: z.string().catch("Error"),
  message: z.string().catch(""),
  code: z.string().optional().catch(undefined),
  at: z.coerce.date().optional().catch(undefined),
  attempt: z.number().int().catch(0),
  source: z.string().optional().catch(undefined),
  stack: z.string().optional().catch(undefined),
  isUnmarkedRefusal: z.literal(true).optional().catch(undefined),
  causes: z
    .array(z.object({ name: z.string(), message: z.string(), code: z.string().optional() }))
    .optional()
    .catch(undefined),
});

/** One of a dead letter's stored errors, masked at capture and again by the current redaction rules. */
export type LetterError = z.infer<typeof errorSchema> & { readonly isAfterSuccess?: true };

/** A dead letter's display title: its last error message, or else its cause's title. */
export function letterTitle(
  letter: {
    readonly machineId: string | null;
    readonly causeTitle: string;
    readonly errors: unknown;
  },
  redaction: DisplayRedaction,
): string {
  const redactor = redaction.of(letter.machineId ?? undefined);
  return (
    letterErrors(letter.errors, redactor).at(-1)?.message || redactor.redactText(letter.causeTitle)
  );
}

/** The stored error chain, oldest first. Malformed entries are skipped. */
export function letterErrors(stored: unknown, redactor: Redactor, known?: unknown): LetterError[] {
  if (!Array.isArray(stored)) return [];
  return stored.flatMap((error): LetterError[] => {
    const parsed = errorSchema.safeParse(error);
    if (!parsed.success) return [];
    return [
      {
        ...maskError(parsed.data, redactor, known),
        ...(isAfterSuccess(error) && { isAfterSuccess: true }),
      },
    ];
  });
}
