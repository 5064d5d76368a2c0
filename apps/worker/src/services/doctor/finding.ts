/** The result of one `doctor` check. */
export interface Finding {
  readonly what: string;
  readonly state: "ok" | "warning" | "problem";
  /** What the check observed. Never contains a secret. */
  readonly found: string;
  /** How to fix the problem; absent if the state is `ok`. */
  readonly mend?: string;
}

export function ok(what: string, found: string): Finding {
  return { what, state: "ok", found };
}

export function warning(what: string, found: string, mend: string): Finding {
  return { what, state: "warning", found, mend };
}

export function problem(what: string, found: string, mend: string): Finding {
  return { what, state: "problem", found, mend };
}

/** The advice for an input that is blocked because a worker has no seal key. */
export const FIX_SEAL_KEY =
  "set the same SAGASCOPE_SEAL_KEYS on all workers, and restart them; 'sagascope seal-keys new' generates a key";
