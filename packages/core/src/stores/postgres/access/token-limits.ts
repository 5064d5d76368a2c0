import { InvalidConfigError } from "../../../kernel/errors.ts";

/** The resources that a limited token may access. Anything not listed is denied. */
export interface TokenLimits {
  /**
   * The machines that the scopes `client`, `read` and `operate` may access. Dead-letter sources are listed as
   * `source:<name>`.
   */
  readonly machines: readonly string[];
  /** The topics that the scope `ingest` may publish to. */
  readonly topics: readonly string[];
}

const SCOPES_BY_LIST = {
  machines: ["client", "read", "operate"],
  topics: ["ingest"],
} as const satisfies Record<keyof TokenLimits, readonly string[]>;

const UNLIMITED_SCOPES: readonly string[] = ["administer", "metrics"];

/**
 * The limits of a new token; undefined if it has none.
 *
 * @throws {InvalidConfigError} if a scope lacks the list that limits it, or a list has no matching scope
 */
export function checkTokenLimits(
  scopes: readonly string[],
  lists: Partial<TokenLimits>,
): TokenLimits | undefined {
  if (lists.machines === undefined && lists.topics === undefined) return undefined;
  const whole = scopes.find((scope) => UNLIMITED_SCOPES.includes(scope));
  if (whole !== undefined) {
    throw new InvalidConfigError("scopes", `'${whole}' cannot be limited to machines or topics`);
  }
  const checked = (list: keyof TokenLimits): readonly string[] => {
    const names = lists[list];
    const scope = SCOPES_BY_LIST[list].find((each) => scopes.includes(each));
    if (names === undefined) {
      if (scope === undefined) return [];
      throw new InvalidConfigError(
        list,
        `must be listed for a limited token with the scope '${scope}'`,
      );
    }
    if (scope === undefined) {
      throw new InvalidConfigError(
        list,
        `apply only to a token with the scope ${SCOPES_BY_LIST[list].join(" or ")}`,
      );
    }
    if (names.length === 0 || names.some((name) => name.trim() === "")) {
      throw new InvalidConfigError(list, "must list at least one name, and no empty name");
    }
    return [...new Set(names)];
  };
  return { machines: checked("machines"), topics: checked("topics") };
}
