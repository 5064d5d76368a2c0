import { lstat, mkdir, readdir, readFile, stat, unlink } from "node:fs/promises";
import path from "node:path";
import { type DocsSite, originsOf, PAGE_FILES, PAGE_FOLDERS } from "@sagascope/core/internal";
import { UsageError } from "../../cli/errors.ts";
import { writeOutput } from "./write-output.ts";

/** What became of the pages that a site no longer has, by their paths in it. */
interface OutdatedFiles {
  readonly removed: readonly string[];
  /** Files that may have been edited, or that a symbolic link leads to. */
  readonly kept: readonly string[];
}

/**
 * Write a site into a folder, creating it if necessary, and remove the generated files that it no longer has.
 *
 * @throws {UsageError} if a file cannot be written or removed
 */
export async function writeSite(out: string, cwd: string, site: DocsSite): Promise<OutdatedFiles> {
  const root = path.resolve(cwd, out);
  // Remove first: if the file system ignores case, a renamed machine's new files have its old names.
  const outdated = await findOutdated(root, site);
  for (const file of outdated.removed)
    await unlink(path.join(root, file)).catch(refuse("remove", path.join(out, file)));
  for (const [file, text] of site) {
    const target = path.join(out, file);
    await mkdir(path.dirname(path.join(root, file)), { recursive: true }).catch(
      refuse("write", target),
    );
    await writeOutput(target, cwd, text);
  }
  return { removed: outdated.removed.toSorted(), kept: outdated.kept.toSorted() };
}

async function findOutdated(root: string, site: DocsSite): Promise<OutdatedFiles> {
  const [removed, kept]: [string[], string[]] = [[], []];
  const isLink = async (file: string) => (await lstat(path.join(root, file))).isSymbolicLink();
  for (const folder of PAGE_FOLDERS) {
    const files = await readdir(path.join(root, folder)).catch((): string[] => []);
    for (const name of new Set(files.map((file) => path.parse(file).name))) {
      if (site.has(`${folder}/${name}.html`)) continue;
      const found: Partial<Record<(typeof PAGE_FILES)[number], string>> = {};
      for (const extension of PAGE_FILES) {
        const one = await findText(path.join(root, folder, `${name}.${extension}`));
        if (one !== undefined) found[extension] = one;
      }
      const originOf = originsOf(name, found);
      for (const extension of PAGE_FILES.filter((one) => one in found)) {
        const [file, origin] = [`${folder}/${name}.${extension}`, originOf(extension)];
        if (origin === "foreign") continue;
        const isLinked = (await isLink(folder)) || (await isLink(file));
        (origin === "generated" && !isLinked ? removed : kept).push(file);
      }
    }
  }
  return { removed, kept };
}

/** Undefined for anything but a readable file. */
async function findText(file: string): Promise<string | undefined> {
  try {
    return (await stat(file)).isFile() ? await readFile(file, "utf8") : undefined;
  } catch {
    return undefined;
  }
}

function refuse(verb: string, file: string): (cause: NodeJS.ErrnoException) => never {
  return (cause) => {
    throw new UsageError(`cannot ${verb} '${file}': ${cause.code ?? "unknown error"}`, { cause });
  };
}
