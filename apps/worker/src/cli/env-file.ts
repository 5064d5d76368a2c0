import { readFileSync } from "node:fs";
import path from "node:path";
import { decodeFileText, NOT_UTF8 } from "@sagascope/core/internal/file-text";
import { parse } from "dotenv";
import { CONSOLE_SECRET_SETTINGS, SECRET_SETTINGS } from "../env.ts";
import { isPostgresUrl } from "../postgres-url.ts";
import { listEnvFiles } from "./env-mode.ts";
import { UsageError } from "./errors.ts";
import { expandVariable } from "./expand-variables.ts";

type Variables = Readonly<Record<string, string | undefined>>;

/** What a folder's env files add to the environment. */
export interface EnvFiles {
  readonly variables: Readonly<Record<string, string>>;
  /** The name of the file that set each variable. */
  readonly sources: Readonly<Record<string, string>>;
}

const SECRET_FORMS = [...SECRET_SETTINGS, ...CONSOLE_SECRET_SETTINGS].map((name) => [
  name,
  `${name}_FILE`,
]);

/**
 * Read the variables that a folder's env files add to `environment`. The environment takes precedence, and then each file
 * over the later ones, even if one sets a secret directly and the other sets its `_FILE` form.
 *
 * @param warn - receives a message for each skipped item; messages never contain a variable's value
 * @throws {UsageError} if a file cannot be used, or one of Sagascope's settings refers to an unset variable
 */
export function readEnvFiles(
  folder: string,
  mode: string,
  environment: Variables,
  warn: (text: string) => void,
): EnvFiles {
  const variables: Record<string, string> = {};
  const sources: Record<string, string> = {};
  const unsetOf = new Map<string, string | undefined>();
  for (const file of listEnvFiles(mode)) {
    const known = { ...environment, ...variables };
    const overridden = listOverridden(environment, variables);
    const written = new Map(
      Object.entries(parse(readText(path.join(folder, file), warn))).filter(
        ([name]) => known[name] === undefined && !overridden.includes(name),
      ),
    );
    // As in Next.js, a reference does not see later files. Otherwise the application and its worker could differ.
    for (const name of written.keys()) {
      const { value, unset } = expandVariable(name, written, known);
      variables[name] = value;
      sources[name] = file;
      unsetOf.set(name, unset[0]);
    }
  }
  const placeOf = (name: string) => `'${path.join(folder, sources[name] ?? "")}'`;
  const hasOwnDatabase = environment.SAGASCOPE_DATABASE_URL || variables.SAGASCOPE_DATABASE_URL;
  for (const [name, unset] of unsetOf) {
    // The files often belong to an application, whose variables may refer to some that only its host sets.
    const isOurs = name.startsWith("SAGASCOPE_") || (name === "DATABASE_URL" && !hasOwnDatabase);
    if (isOurs && unset !== undefined) {
      throw new UsageError(
        `${placeOf(name)}: ${name} refers to \${${unset}}, which is not set in that file or with higher precedence; set it, or write \\$ for a dollar sign`,
      );
    }
  }
  if (hasOwnDatabase || isPostgresUrl(variables.DATABASE_URL || undefined))
    return { variables, sources };
  warn(
    `${placeOf("DATABASE_URL")}: ignoring DATABASE_URL, which is not a postgresql:// URL; set SAGASCOPE_DATABASE_URL to choose a database`,
  );
  // Override the database for Sagascope only, and keep DATABASE_URL, which the project's own code still needs.
  return {
    variables: { ...variables, SAGASCOPE_DATABASE_URL: "embedded" },
    sources: { ...sources, SAGASCOPE_DATABASE_URL: sources.DATABASE_URL ?? "" },
  };
}

/** The names that a file may not set, because the environment or an earlier file has decided them under another name. */
function listOverridden(environment: Variables, earlier: Variables): readonly string[] {
  const set = { ...earlier, ...environment };
  const forms = SECRET_FORMS.filter((names) => names.some((name) => set[name])).flat();
  // The direct URL of a database that an earlier file replaced would still be migrated and listened to.
  const isReplaced =
    earlier.SAGASCOPE_DATABASE_URL || earlier.DATABASE_URL || earlier.DATABASE_URL_FILE;
  const direct = ["SAGASCOPE_DIRECT_DATABASE_URL", "SAGASCOPE_DIRECT_DATABASE_URL_FILE"];
  return isReplaced ? [...forms, ...direct] : forms;
}

function readText(file: string, warn: (text: string) => void): string {
  let bytes: Buffer;
  try {
    bytes = readFileSync(file);
  } catch (cause) {
    const { code } = cause as NodeJS.ErrnoException;
    // A folder is usually a Python virtual environment.
    if (code === "ENOENT" || code === "EISDIR") return "";
    // Skipping any file but the last would apply the values that it overrides.
    if (path.basename(file) !== ".env")
      throw new UsageError(`'${file}' cannot be read (${code})`, { cause });
    warn(`ignoring '${file}', which cannot be read (${code})`);
    return "";
  }
  const text = decodeFileText(bytes);
  if (text === undefined) throw new UsageError(`'${file}' ${NOT_UTF8}`);
  return text;
}
