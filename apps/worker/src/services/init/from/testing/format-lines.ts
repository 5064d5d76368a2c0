import { readFileSync } from "node:fs";
import path from "node:path";
import { ROOT } from "../../../../installation.ts";

const guide = readFileSync(path.join(ROOT, "docs/how-to/follow-existing-services.md"), "utf8");
const table = guide.slice(guide.indexOf("## Common formats"));

/** The `decode` of each format in the guide's table. */
export const FORMAT_LINES: ReadonlyMap<string, string> = new Map(
  [...table.matchAll(/^\| (.+?) \| .+ \| `(.+)` \|$/gm)]
    .map(([, format = "", line = ""]) => [format, line] as const)
    .filter(([format]) => format !== "Format"),
);
