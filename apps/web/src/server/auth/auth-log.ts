import { jsonLogger, type Logger } from "@sagascope/core";

/** The console's log of sign-in events. */
export const authLog: Logger = jsonLogger((line) => process.stdout.write(`${line}\n`), {
  level: "info",
});
