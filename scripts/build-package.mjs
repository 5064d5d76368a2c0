// Runs before `npm pack`: builds `dist`, installing dependencies first in a fresh clone.
const { requireNode } = await import("./steps/node-version.mjs");
requireNode(process.versions.node);
const { ensureInstalled } = await import("./steps/install.mjs");
await ensureInstalled();
const { ensurePrismaClient } = await import("./steps/prisma-client.mjs");
ensurePrismaClient();

const { buildPackage } = await import("./package/build.mjs");
await buildPackage();
