// A filter takes the id of a fold wherever it takes a fingerprint. Browser-safe.

export const FOLD_PREFIX = "others/";

/** All causes at one place of a machine, except a few large ones. */
export interface Fold {
  /** The step or input. Its form depends on what is folded. */
  readonly scope: string;
  /** Fingerprints. */
  readonly except: readonly string[];
}

export function foldId({ scope, except }: Fold): string {
  return `${FOLD_PREFIX}${[...except].sort().join(",")}/${scope}`;
}

/** Undefined for the fingerprint of one cause. */
export function parseFold(cause: unknown): Fold | undefined {
  if (typeof cause !== "string" || !cause.startsWith(FOLD_PREFIX)) return undefined;
  const [, except = "", ...scope] = cause.split("/");
  return { scope: scope.join("/"), except: except.split(",").filter(Boolean) };
}
