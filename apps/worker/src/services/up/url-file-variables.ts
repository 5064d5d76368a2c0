import path from "node:path";
import { readUrlFile } from "@sagascope/core/internal/url-files";
import type { StackSettings } from "./stack-settings.ts";

/** These paths name another file in a child process. */
const OWN_DESCRIPTOR = /^\/(dev\/(fd\/|stdin)|proc\/)/;

/** The variables that make a child process read its database URLs from this process's files, and so follow a rotated password. */
export function urlFileVariables(variables: StackSettings["variables"]): Record<string, string> {
  const names = variables.SAGASCOPE_DATABASE_URL ? [] : ["DATABASE_URL"];
  return Object.fromEntries(
    [...names, "SAGASCOPE_DIRECT_DATABASE_URL"].flatMap((name) => {
      const file = variables[`${name}_FILE`];
      if (!file || OWN_DESCRIPTOR.test(file) || readUrlFile(file) === undefined) return [];
      return [
        [name, ""],
        [`${name}_FILE`, path.resolve(file)],
      ];
    }),
  );
}
