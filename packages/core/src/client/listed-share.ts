import { InvalidConfigError } from "../kernel/errors.ts";
import { type Share, shareText } from "../kernel/share.ts";

/**
 * The error for an entry of `databases` that does not hold the share of its position.
 *
 * @param held - the entry's stored share, such as `2/4`
 */
export function wrongShareError(
  listed: Share,
  held: string | undefined,
  cause?: unknown,
): InvalidConfigError {
  const problem =
    held === undefined
      ? "holds no share; correct its URL, or if it is new, start its workers with SAGASCOPE_SHARE"
      : `holds share ${held}; list all databases in the order of their shares`;
  return new InvalidConfigError(
    `databases[${listed.index - 1}]`,
    `must hold share ${shareText(listed)}, but ${problem}`,
    { cause },
  );
}
