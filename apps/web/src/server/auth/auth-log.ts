import { jsonLogger, type Logger } from "@sagascope/core";

export const authLog: Logger = jsonLogger((line) => process.stdout.write(`${line}\n`), {
  level: "info",
});
