import { readFileSync } from "node:fs";
import path from "node:path";
import type { Plugin } from "vite";

/** Resolve the dependencies of the folder that `SAGASCOPE_TEST_CLIENTS` names from that folder, instead of the checkout. */
export function otherClients(): Plugin[] {
  const folder = process.env.SAGASCOPE_TEST_CLIENTS;
  if (!folder) return [];
  const manifest = path.join(folder, "package.json");
  const { dependencies } = JSON.parse(readFileSync(manifest, "utf8"));
  return [
    {
      name: "other-clients",
      enforce: "pre",
      resolveId(id) {
        return Object.hasOwn(dependencies, id) ? this.resolve(id, manifest) : null;
      },
    },
  ];
}
