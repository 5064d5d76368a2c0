import { existsSync, statSync } from "node:fs";
import path from "node:path";
import type { ServerUser } from "./server-user.ts";

const OTHERS_EXECUTE = 0o001;

/** Whether `user` can access `target`: it and all its parent folders must have the execute bit set for others. */
export function isReachable(target: string, user: ServerUser | undefined): boolean {
  if (user === undefined) return true;
  for (let at = target; ; at = path.dirname(at)) {
    if (!existsSync(at) || (statSync(at).mode & OTHERS_EXECUTE) === 0) return false;
    if (at === path.dirname(at)) return true;
  }
}
