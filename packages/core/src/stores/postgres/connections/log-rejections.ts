import { createLogThrottle } from "../../../kernel/log-throttle.ts";
import type { Logger, LogLine } from "../../../kernel/logger.ts";
import { isError } from "../../../kernel/realm.ts";
import { isRejection, wasLastLoginRejected } from "./rejected-passwords.ts";
import { findUrlFile } from "./url-files.ts";

const MESSAGE = "the database rejected the password";

/**
 * A logger that replaces the lines about a rejected password with one warning per minute. Every poll of a worker fails
 * for that one reason, and none of them knows where the password came from.
 *
 * @param urls - the URLs that the process started with
 */
export function throttleRejectedPasswords(
  logger: Logger,
  urls: readonly (string | undefined)[],
): Logger {
  const throttle = createLogThrottle(() => performance.now());
  const lineOf =
    (level: "warn" | "error"): LogLine =>
    (message, fields) => {
      const error = fields?.error;
      if (!isError(error) || !isRejection(error)) return logger[level](message, fields);
      const suppressed = throttle(MESSAGE);
      if (suppressed === undefined) return;
      const url = urls.find((one) => one !== undefined && wasLastLoginRejected(one));
      const file = url === undefined ? undefined : findUrlFile(url);
      const fix =
        file === undefined
          ? "correct the password; one in the database URL needs a restart"
          : "write the URL with the current password to this file";
      logger.warn(MESSAGE, { ...(file && { file }), fix, error, suppressed });
    };
  return {
    ...logger, // so that an engine does not redact the errors again before they are recognized here
    debug: (message, fields) => logger.debug(message, fields),
    info: (message, fields) => logger.info(message, fields),
    warn: lineOf("warn"),
    error: lineOf("error"),
  };
}
