import { readdirSync, statSync } from "node:fs";
import path from "node:path";
import { dataFolderAt } from "../up/data-folder.ts";
import { type Finding, ok, problem, warning } from "./finding.ts";

const OTHERS = 0o077;

/** Check that only the owner can access the data folder's secrets and logs. A missing folder is not a problem. */
export function checkFiles(dir: string): readonly Finding[] {
  const folder = dataFolderAt(dir);
  if (modeOf(dir) === undefined) return [ok("data folder", `not present at '${dir}'`)];
  if (path.sep !== "/")
    return [
      warning(
        "data folder",
        "file permissions cannot be checked on this platform",
        "check who can read it",
      ),
    ];
  const secrets = [
    folder.sealKeysFile,
    folder.authSecretFile,
    folder.ingestTokenFile,
    folder.runningFile,
  ];
  const open = secrets.filter(isOpen);
  const logs = path.dirname(folder.logFile("x"));
  const openLogs = isOpen(logs) ? filesIn(logs).filter(isOpen) : [];
  return [
    open.length === 0
      ? ok("secret files", "readable only by their owner")
      : problem(
          "secret files",
          `other users can read ${open.join(", ")}`,
          `chmod 600 ${open.join(" ")}`,
        ),
    openLogs.length === 0
      ? ok("logs", "readable only by their owner")
      : warning("logs", `other users can read ${openLogs.length} in ${logs}`, `chmod 700 ${logs}`),
  ];
}

/** Check a secret file named by a variable such as `BETTER_AUTH_SECRET_FILE`. */
export function checkSecretFile(name: string, file: string): Finding {
  const mode = modeOf(file);
  if (mode === undefined)
    return problem(name, `'${file}' cannot be read`, `create the file, or unset ${name}`);
  if (path.sep !== "/")
    return ok(name, "the file exists; permissions are not checked on this platform");
  if ((mode & 0o007) === 0) return ok(name, "the file is not world-readable");
  return warning(name, `'${file}' is world-readable`, `chmod 600 ${file}`);
}

function isOpen(file: string): boolean {
  return ((modeOf(file) ?? 0) & OTHERS) !== 0;
}

function filesIn(dir: string): readonly string[] {
  try {
    return readdirSync(dir).map((name) => path.join(dir, name));
  } catch {
    return [];
  }
}

function modeOf(file: string): number | undefined {
  return statSync(file, { throwIfNoEntry: false })?.mode;
}
