import { readFile, realpath, stat } from "node:fs/promises";
import { dirname, isAbsolute, relative, resolve, sep } from "node:path";
import { decodeFileText, NOT_UTF8 } from "../kernel/file-text.ts";
import { isJsonObject, type JsonObject, type JsonValue } from "../kernel/json.ts";
import { decoded, followPointer, partOf } from "../schemas/resolve-schema.ts";
import { type Path, pathOf, pointerOf, startsWith } from "./document-path.ts";
import {
  DEPTH_MAX,
  DOCUMENT_BYTES_MAX,
  PARTS_MAX,
  parseDocumentTextInThread,
  requireShape,
  withLineFeeds,
} from "./document-text.ts";
import { inThread } from "./document-thread.ts";
import { InvalidDocumentError } from "./errors.ts";

interface Source {
  readonly file: string;
  readonly text: string;
  readonly value: JsonObject;
}

interface Place {
  readonly source: Source;
  readonly path: Path;
}

/** Which files a document may include. `folder` is for one that others have written and that is then shown to all viewers. */
type Reach = "folder" | "anywhere";

interface Bundling {
  readonly root: Source;
  readonly reach: Reach;
  readonly sources: Map<string, Source>;
  /** Parts of other files and where they were copied to, outermost first. */
  readonly copies: (Place & { readonly to: Path })[];
  /** References that AsyncAPI does not allow to be inlined. They are redirected once every copy is in place. */
  readonly links: { readonly target: Place; readonly at: Path; readonly node: { $ref: string } }[];
  bytes: number;
  parts: number;
}

/** A document into which the local files that it refers to have been copied. */
export interface Bundle {
  readonly document: JsonObject;
  /** The other files that were read. */
  readonly files: readonly string[];
  /** Create an error that names a field of `document`, and the field's line in the file that it came from. */
  errorAt(path: Path, problem: string): Promise<InvalidDocumentError>;
}

const DOCUMENT_FILE = /^[^:]+\.(?:ya?ml|json|avsc)$/i;
const REFERENCE_ONLY =
  /^#(?:\/components)?\/(?:operations\/[^/]+(?:\/reply)?\/(?:channel|messages\/\d+)|channels\/[^/]+\/servers\/\d+)$/;

/** Read a document. Relative references are followed only if its `file` is given; URLs and absolute paths never are. */
export async function bundleDocument(text: string, reach: Reach, file?: string): Promise<Bundle> {
  const root = {
    file: file === undefined ? "" : resolve(/* turbopackIgnore: true */ file),
    text,
    value: await parseDocumentTextInThread(text),
  };
  const sources = new Map([[root.file, root]]);
  const state: Bundling = {
    root,
    reach,
    sources,
    copies: [],
    links: [],
    bytes: Buffer.byteLength(text),
    parts: 0,
  };
  const document =
    file === undefined ? root.value : partOf(await copy(root.value, root, [], state));
  if (sources.size > 1) requireShape(document);
  redirectLinks(document, state);
  return {
    document,
    files: [...sources.keys()].slice(1),
    errorAt: (path, problem) => errorAt(path, problem, state),
  };
}

async function errorAt(at: Path, problem: string, { root, copies }: Bundling) {
  const {
    source = root,
    path = [],
    to = [],
  } = copies.findLast((each) => startsWith(at, each.to)) ?? {};
  const line = await inThread("line", {
    text: withLineFeeds(source.text),
    path: [...path, ...at.slice(to.length)],
  });
  const file = source === root ? "" : ` of ${source.file}`;
  return new InvalidDocumentError(at.join("."), `${problem} (line ${line}${file})`);
}

async function copy(
  value: JsonValue,
  source: Source,
  at: Path,
  state: Bundling,
): Promise<JsonValue> {
  if (state.parts++ > PARTS_MAX || at.length > DEPTH_MAX + 1) {
    throw new InvalidDocumentError(
      "",
      `has more than ${PARTS_MAX} parts or ${DEPTH_MAX} levels with its files`,
    );
  }
  if (typeof value !== "object" || value === null) return value;
  if (isJsonObject(value) && typeof value.$ref === "string") {
    return copyReference({ ...value, $ref: value.$ref }, source, at, state);
  }
  const entries: [string, JsonValue][] = [];
  for (const [key, inner] of Object.entries(value)) {
    entries.push([key, await copy(inner, source, [...at, key], state)]);
  }
  return Array.isArray(value) ? entries.map(([, inner]) => inner) : Object.fromEntries(entries);
}

async function copyReference(
  node: { $ref: string },
  from: Source,
  at: Path,
  state: Bundling,
): Promise<JsonValue> {
  const [name = "", fragment = ""] = node.$ref.split("#");
  const source = name === "" ? from : await open(decoded(name), from, state);
  if (source === undefined) return node;
  if (source === state.root) return { ...node, $ref: `#${fragment}` };
  const path = pathOf(node.$ref);
  const value = followPointer(source.value, `#${fragment}`);
  if (value === undefined)
    throw await errorAt(at, `refers to '${node.$ref}', which does not exist`, state);
  if (REFERENCE_ONLY.test(pointerOf(at))) {
    state.links.push({ target: { source, path }, at, node });
    return node;
  }
  // Reuse an earlier copy of the same schema where it is nested in another. This also ends the recursion for recursive
  // schemas.
  const earlier = state.copies.find(
    (each) =>
      each.source === source &&
      each.path.length === path.length &&
      startsWith(path, each.path) &&
      (at.includes("properties") || startsWith(at, each.to)),
  );
  if (earlier && startsWith(earlier.to, at)) throw await errorAt(at, "refers to itself", state);
  if (earlier) return { $ref: pointerOf(earlier.to) };
  state.copies.push({ source, path, to: at });
  return copy(value, source, at, state);
}

/**
 * Point each kept reference at the copy of its target. Channel references are redirected first, because an operation's
 * messages must point into its own channel.
 */
function redirectLinks(document: JsonObject, { links, copies }: Bundling): void {
  const isMessage = ({ at }: { at: Path }) => at.at(-2) === "messages" && at.at(-1) !== "channel";
  for (const link of [...links.filter((each) => !isMessage(each)), ...links.filter(isMessage)]) {
    const { target, at, node } = link;
    const pointers = copies
      .filter(({ source, path }) => source === target.source && startsWith(target.path, path))
      .map(({ path, to }) => pointerOf([...to, ...target.path.slice(path.length)]));
    const channel = followPointer(document, pointerOf([...at.slice(0, -2), "channel", "$ref"]));
    const preferred = pointers.find((pointer) =>
      isMessage(link) ? pointer.startsWith(`${channel}/`) : !pointer.startsWith("#/components/"),
    );
    node.$ref = preferred ?? pointers[0] ?? node.$ref;
  }
}

async function open(name: string, from: Source, state: Bundling): Promise<Source | undefined> {
  if (!DOCUMENT_FILE.test(name) || isAbsolute(name)) return undefined;
  const file = resolve(/* turbopackIgnore: true */ dirname(from.file), name);
  if (state.sources.has(file)) return state.sources.get(file);
  const found = await stat(/* turbopackIgnore: true */ file).catch(() => undefined);
  if (!found?.isFile()) return undefined;
  if (state.reach === "folder") await requireInFolder(file, dirname(state.root.file));
  state.bytes += found.size;
  if (state.bytes > DOCUMENT_BYTES_MAX) {
    throw new InvalidDocumentError("", `is larger than ${DOCUMENT_BYTES_MAX} bytes with ${file}`);
  }
  try {
    const text = decodeFileText(await readFile(/* turbopackIgnore: true */ file));
    if (text === undefined) throw new Error(`it ${NOT_UTF8}`);
    const source = { file, text, value: await parseDocumentTextInThread(text) };
    state.sources.set(file, source);
    return source;
  } catch (cause) {
    throw new InvalidDocumentError("", `refers to ${file}: ${(cause as Error).message}`, { cause });
  }
}

async function requireInFolder(file: string, folder: string): Promise<void> {
  const real = await realpath(/* turbopackIgnore: true */ file);
  const path = relative(await realpath(/* turbopackIgnore: true */ folder), real);
  if (!isAbsolute(path) && !path.split(sep).some((name) => name.startsWith("."))) return;
  throw new InvalidDocumentError(
    "",
    `refers to ${real}, which is hidden or outside the document's folder: if every viewer may read that file, copy it into the folder and change the reference`,
  );
}
