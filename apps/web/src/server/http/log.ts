import { jsonLogger, type Logger } from "@sagascope/core";

/** Log one line of redacted JSON to standard error. */
export const logError: Logger["error"] = jsonLogger((line) => console.error(line)).error;
