import { existsSync } from "node:fs";
import { readFile } from "node:fs/promises";
import path from "node:path";

const PACKAGE = "node_modules/@asyncapi/react-component";

/** The viewer's assets. Its 2.5 MB script is kept out of the console's bundles. */
const FILES: Readonly<Record<string, { readonly path: string; readonly type: string }>> = {
  "without-parser.js": {
    path: "browser/standalone/without-parser.js",
    type: "text/javascript; charset=utf-8",
  },
  "default.min.css": { path: "styles/default.min.css", type: "text/css; charset=utf-8" },
};

/** Serve a file from the viewer's package, unchanged. The files contain no Sagascope data, so they are public. */
export async function serveViewerFile(
  name: string,
  from: string = path.dirname(process.argv[1] ?? "."), // not the working directory, which is the user's project
): Promise<Response> {
  const file = Object.hasOwn(FILES, name) ? FILES[name] : undefined;
  const root = file && findPackage(from);
  if (!file || root === undefined) return new Response("There is nothing here.\n", { status: 404 });
  return new Response(await readFile(path.join(root, file.path), "utf8"), {
    headers: { "content-type": file.type, "cache-control": "public, max-age=3600" },
  });
}

/** Find the package in `from` or one of its ancestors. */
function findPackage(from: string): string | undefined {
  const folder = path.join(from, PACKAGE);
  if (existsSync(folder)) return folder;
  const above = path.dirname(from);
  return above === from ? undefined : findPackage(above);
}
