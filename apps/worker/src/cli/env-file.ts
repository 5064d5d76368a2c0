import { readFileSync } from "node:fs";
import path from "node:path";
import { parse } from "dotenv";
import { CONSOLE_SECRET_SETTINGS, SECRET_SETTINGS } from "../env.ts";
import { UsageError } from "./errors.ts";

/**
 * The variables that `.env` in a folder adds to an environment. The environment wins, also where one sets a secret and the
 * other its `_FILE` form.
 *
 * @throws {UsageError} if the file exists but cannot be read or decoded; the message holds no value
 */
export function readEnvFile(
  folder: string,
  environment: Readonly<Record<string, string | undefined>>,
): Record<string, string> {
  const file = path.join(folder, ".env");
  const overridden = [...SECRET_SETTINGS, ...CONSOLE_SECRET_SETTINGS]
    .map((name) => [name, `${name}_FILE`])
    .filter((names) => names.some((name) => environment[name]))
    .flat();
  const added = Object.entries(parse(readText(file))).filter(
    ([name]) => environment[name] === undefined && !overridden.includes(name),
  );
  const [garbled] = added.find(([, value]) => value.includes("\uFFFD")) ?? [];
  if (garbled !== undefined) {
    throw new UsageError(
      `'${file}': the value of ${garbled} is not valid UTF-8; save the file as UTF-8`,
    );
  }
  return Object.fromEntries(added);
}

function readText(file: string): string {
  try {
    const bytes = readFileSync(file);
    return new TextDecoder(encodingOf(bytes)).decode(bytes);
  } catch (cause) {
    const { code } = cause as NodeJS.ErrnoException;
    // A folder named .env is usually a Python virtual environment.
    if (code === "ENOENT" || code === "EISDIR") return "";
    throw new UsageError(`'${file}' cannot be read (${code})`, { cause });
  }
}

/** Windows PowerShell writes UTF-16 when output is redirected to a file. */
function encodingOf([first, second]: Buffer): string {
  if (first === 0xff || second === 0) return "utf-16le";
  return first === 0xfe || first === 0 ? "utf-16be" : "utf-8";
}
