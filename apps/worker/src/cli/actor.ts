import { userInfo } from "node:os";

/** The actor for the audit log: `cli:` plus the OS user name, or `cli:unknown` if there is no name. */
export function currentActor(): string {
  try {
    return `cli:${userInfo().username || "unknown"}`;
  } catch {
    return "cli:unknown"; // a container may run as a user without a name
  }
}
