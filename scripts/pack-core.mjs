// `npm run pack:core [FOLDER]`: pack @sagascope/core, the package for applications, without the console and the CLI.
const [destination = "."] = process.argv.slice(2);
if (destination === "--refuse") {
  console.error(
    "This workspace exports TypeScript sources. Run `npm run pack:core` in the repository root instead.",
  );
  process.exit(1);
}
const { requireNode } = await import("./steps/node-version.mjs");
requireNode(process.versions.node);
const { ensureInstalled } = await import("./steps/install.mjs");
await ensureInstalled();

const { packCore } = await import("./package/core-library.mjs");
process.exitCode = await packCore(destination);
