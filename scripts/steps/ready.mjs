// Prepares a fresh clone for a script. Import it before anything that needs a newer Node or an installed package.
const { requireNode } = await import("./node-version.mjs");
requireNode(process.versions.node);
const { ensureInstalled } = await import("./install.mjs");
const { ensurePrismaClient } = await import("./prisma-client.mjs");
const { ROOT } = await import("./paths.mjs");

process.chdir(ROOT);
await ensureInstalled();
ensurePrismaClient();
