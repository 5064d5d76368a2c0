import { readFileSync } from "node:fs";
import path from "node:path";
import { parse } from "dotenv";
import { CONSOLE_SECRET_SETTINGS, SECRET_SETTINGS } from "../env.ts";
import { isPostgresUrl } from "../postgres-url.ts";

/**
 * Read the variables that a folder's `.env` adds to `environment`. The environment takes precedence, even if it sets a
 * secret directly and the file sets its `_FILE` form, or vice versa. The file often belongs to another application, so
 * unreadable or undecodable content is skipped.
 *
 * @param warn - receives a message for each skipped item; messages never contain a variable's value
 */
export function readEnvFile(
  folder: string,
  environment: Readonly<Record<string, string | undefined>>,
  warn: (text: string) => void,
): Record<string, string> {
  const file = path.join(folder, ".env");
  const overridden = [...SECRET_SETTINGS, ...CONSOLE_SECRET_SETTINGS]
    .map((name) => [name, `${name}_FILE`])
    .filter((names) => names.some((name) => environment[name]))
    .flat();
  const added = Object.entries(parse(readText(file, warn))).filter(
    ([name]) => environment[name] === undefined && !overridden.includes(name),
  );
  const variables = Object.fromEntries(added);
  for (const [name] of added.filter(([, value]) => value.includes("\uFFFD"))) {
    warn(`'${file}': ignoring ${name}, whose value is not valid UTF-8; save the file as UTF-8`);
    delete variables[name];
  }
  const hasOwnDatabase = environment.SAGASCOPE_DATABASE_URL || variables.SAGASCOPE_DATABASE_URL;
  if (hasOwnDatabase || isPostgresUrl(variables.DATABASE_URL || undefined)) return variables;
  warn(
    `'${file}': ignoring DATABASE_URL, which is not a postgresql:// URL; set SAGASCOPE_DATABASE_URL to choose a database`,
  );
  // Override the database for Sagascope only, and keep DATABASE_URL, which the project's own code still needs.
  return { ...variables, SAGASCOPE_DATABASE_URL: "embedded" };
}

function readText(file: string, warn: (text: string) => void): string {
  try {
    const bytes = readFileSync(file);
    return new TextDecoder(encodingOf(bytes)).decode(bytes);
  } catch (cause) {
    const { code } = cause as NodeJS.ErrnoException;
    // Do not warn if .env is missing or is a folder, which is usually a Python virtual environment.
    if (code !== "ENOENT" && code !== "EISDIR")
      warn(`ignoring '${file}', which cannot be read (${code})`);
    return "";
  }
}

/**
 * Detect UTF-16 from the first two bytes, because Windows PowerShell writes UTF-16 when output is redirected to a file.
 */
function encodingOf([first, second]: Buffer): string {
  if (first === 0xff || second === 0) return "utf-16le";
  return first === 0xfe || first === 0 ? "utf-16be" : "utf-8";
}
