import { requireLength } from "../arguments.ts";

/** The API's maximum lengths, with the options and arguments that each applies to. */
const LIMITS: readonly (readonly [number, readonly string[]])[] = [
  [100, ["--action"]],
  [
    200,
    [
      "--machine",
      "--actor",
      "--assign",
      "--chart-version",
      "--preview",
      "--failure",
      "--retrying",
      "FINGERPRINT",
    ],
  ],
  [1_000, ["--reason", "--state"]],
  [1_024, ["--cause", "--project", "--text", "--value", "NAME"]],
  [2_048, ["SUBJECT"]],
  [4_000, ["--note", "NOTE"]],
];

/**
 * Refuse text that a console would refuse, also on the database and in a dry run. Core checks the other values.
 *
 * @throws {UsageError} naming the option or argument
 */
export function requireLengths({
  options,
  args,
}: Readonly<Record<"options" | "args", Readonly<Record<string, unknown>>>>): void {
  for (const [lengthMax, names] of LIMITS) {
    for (const name of names) {
      const value = name.startsWith("--") ? options[name.slice(2)] : args[name];
      if (typeof value === "string") requireLength(name, value, lengthMax);
    }
  }
}
