import { once } from "node:events";
import path from "node:path";
import { watch } from "chokidar";
import { build, type Plugin } from "esbuild";

const SOURCE_FILE = /\.([cm]?[jt]sx?|json|ya?ml)$/;
const MODULE_FILE = /\.([cm]?[jt]sx?|json)$/;
const TEST_FILE = /\.(test|spec)\.\w+$/;
const GENERATED_FOLDER = /^(\..+|node_modules|dist|build|coverage)$/;

/** Where a project's files are. */
export interface ProjectPaths {
  readonly folder: string;
  readonly project: string;
  readonly dataDir: string;
}

/** Watches a project's files. */
export interface ProjectWatcher {
  /** Also watch what the project imports now, wherever that is. */
  followImports(): Promise<void>;
  close(): Promise<void>;
}

/** Report changes to `.env`, to source and data files in the project's folder, and to imported files elsewhere. */
export async function watchProject(
  { folder, project, dataDir }: ProjectPaths,
  listener: { onChange(file: string): void; onError(error: unknown): void },
): Promise<ProjectWatcher> {
  const isIgnored = (at: string, isFile: boolean) =>
    at !== path.join(folder, ".env") &&
    (at === dataDir ||
      path
        .relative(folder, at)
        .split(path.sep)
        .some((name) => GENERATED_FOLDER.test(name)) ||
      (isFile && (!SOURCE_FILE.test(at) || TEST_FILE.test(at))));
  const options = { ignoreInitial: true, ignorePermissionErrors: true };
  const tree = watch(folder, {
    ...options,
    ignored: (at, stats) => isIgnored(at, stats?.isFile() ?? false),
  });
  const imports = watch([], options);
  for (const watcher of [tree, imports]) {
    watcher.on("error", listener.onError);
    for (const event of ["add", "change", "unlink"] as const) watcher.on(event, listener.onChange);
  }
  await once(tree, "ready").catch(() => undefined); // onError has reported it
  return {
    async followImports() {
      const files = await listImports(project, folder);
      imports.add(files.filter((file) => isIgnored(file, true)));
    },
    close: async () => void (await Promise.all([tree.close(), imports.close()])),
  };
}

/** Leaves out installed packages and the engine. The real path of a linked package is outside `node_modules`. */
const linkedPackages: Plugin = {
  name: "linked-packages",
  setup(bundler) {
    bundler.onResolve(
      { filter: /.*/ },
      async ({ path: name, kind, resolveDir, importer, pluginData }) => {
        if (pluginData || kind === "entry-point") return undefined;
        if (/^(sagascope|@sagascope\/core)(\/|$)/.test(name)) return { external: true };
        const found = await bundler.resolve(name, { kind, resolveDir, importer, pluginData: true });
        const isOwn =
          !found.external &&
          MODULE_FILE.test(found.path) &&
          !found.path.split(path.sep).includes("node_modules");
        return isOwn ? undefined : { external: true };
      },
    );
  },
};

/** Files reached by relative imports, tsconfig paths and linked packages; none if the project does not compile, which the worker reports. */
async function listImports(project: string, folder: string): Promise<string[]> {
  const result = await build({
    entryPoints: [project],
    absWorkingDir: folder,
    bundle: true,
    plugins: [linkedPackages],
    conditions: [], // resolve as Node does, without "module"
    platform: "node",
    format: "esm",
    metafile: true,
    write: false,
    logLevel: "silent",
  }).catch(() => undefined);
  return Object.keys(result?.metafile.inputs ?? {}).map((file) => path.resolve(folder, file));
}
