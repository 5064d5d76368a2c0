import { createRedactor, jsonLogger, type Logger } from "@sagascope/core";

export const authLog: Logger = jsonLogger((line) => process.stdout.write(`${line}\n`), {
  level: "info",
  redactor: createRedactor(), // the addresses here are those of the console's users, and identify them
});
