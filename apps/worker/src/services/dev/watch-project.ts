import { once } from "node:events";
import { type Stats, unwatchFile, watchFile } from "node:fs";
import path from "node:path";
import { watch } from "chokidar";
import { build, type Plugin } from "esbuild";

const SOURCE_FILE = /\.([cm]?[jt]sx?|json|ya?ml)$/;
const MODULE_FILE = /\.([cm]?[jt]sx?|json)$/;
const TEST_FILE = /\.(test|spec)\.\w+$/;
const GENERATED_FOLDER = /^(\..+|node_modules|dist|build|coverage)$/;
const IMPORT_POLL_MS = 250;

export interface ProjectPaths {
  readonly folder: string;
  readonly project: string;
  readonly dataDir: string;
  /** The names of the env files that the worker reads in `folder`. */
  readonly envFiles: readonly string[];
}

export interface ProjectWatcher {
  /** Also watch the files that the project currently imports, including those outside its folder. */
  followImports(): Promise<void>;
  close(): Promise<void>;
}

/** Report changes to env files, to source and data files in the project's folder, and to imported files elsewhere. */
export async function watchProject(
  { folder, project, dataDir, envFiles }: ProjectPaths,
  listener: { onChange(file: string): void; onError(error: unknown): void },
): Promise<ProjectWatcher> {
  const isIgnored = (at: string, isFile: boolean) =>
    !envFiles.some((file) => at === path.join(folder, file)) &&
    (at === dataDir ||
      path
        .relative(folder, at)
        .split(path.sep)
        .some((name) => GENERATED_FOLDER.test(name)) ||
      (isFile && (!SOURCE_FILE.test(at) || TEST_FILE.test(at))));
  const tree = watch(folder, {
    ignoreInitial: true,
    ignorePermissionErrors: true,
    ignored: (at, stats) => isIgnored(at, stats?.isFile() ?? false),
  });
  tree.on("error", listener.onError);
  for (const event of ["add", "change", "unlink"] as const) tree.on(event, listener.onChange);
  // Imports are polled by path, because a file system watch stops working when a clean build replaces its folder.
  const imports = new Map<string, (now: Stats, before: Stats) => void>();
  let isClosed = false;
  const poll = (file: string) => {
    if (isClosed || imports.has(file)) return;
    const onStats = (now: Stats, before: Stats) => {
      if (now.nlink > 0 || before.nlink > 0) listener.onChange(file); // ignore the callback for a file that has never existed
    };
    imports.set(file, onStats);
    watchFile(file, { interval: IMPORT_POLL_MS }, onStats);
  };
  await once(tree, "ready").catch(() => undefined); // `onError` has already reported the error
  return {
    async followImports() {
      const files = await listImports(project, folder);
      for (const file of files) if (isIgnored(file, true)) poll(file);
    },
    async close() {
      isClosed = true;
      for (const [file, onStats] of imports) unwatchFile(file, onStats);
      await tree.close();
    },
  };
}

/**
 * An esbuild plugin that collects the imported files, except installed packages and the engine. Linked packages are
 * included, because their real path is outside `node_modules`.
 */
const collectImports = (files: Set<string>): Plugin => ({
  name: "linked-packages",
  setup(bundler) {
    bundler.onResolve(
      { filter: /.*/ },
      async ({ path: name, kind, resolveDir, importer, pluginData }) => {
        if (pluginData || kind === "entry-point") return undefined;
        if (/^(sagascope|@sagascope\/core)(\/|$)/.test(name)) return { external: true };
        const found = await bundler.resolve(name, { kind, resolveDir, importer, pluginData: true });
        // Watch an unresolved relative import too, because a build that is still running may write the file later.
        if (found.errors.length > 0 && name.startsWith("."))
          files.add(path.resolve(resolveDir, name));
        const isOwn =
          !found.external &&
          MODULE_FILE.test(found.path) &&
          !found.path.split(path.sep).includes("node_modules");
        return isOwn ? undefined : { external: true };
      },
    );
    bundler.onLoad({ filter: /.*/ }, (module) => void files.add(module.path));
  },
});

/**
 * List the files that the project reaches through relative imports, tsconfig paths and linked packages. Files that do
 * not compile are included; the worker reports their errors.
 */
async function listImports(project: string, folder: string): Promise<string[]> {
  const files = new Set<string>();
  await build({
    entryPoints: [project],
    absWorkingDir: folder,
    bundle: true,
    plugins: [collectImports(files)],
    conditions: [], // resolve as Node does, without "module"
    platform: "node",
    format: "esm",
    write: false,
    logLevel: "silent",
  }).catch(() => undefined);
  return [...files];
}
