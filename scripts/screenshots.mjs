// `npm run screenshots`: starts a local stack, places a few orders, and saves a 1440×900 screenshot of every page in
// both themes to e2e/test-results/screenshots. The images in docs/images are updated in place. Not part of `npm test`.
// `npm run screenshots -- readme` takes only the README's pictures.
const { requireNode } = await import("./steps/node-version.mjs");
requireNode(process.versions.node);
const { ensureInstalled } = await import("./steps/install.mjs");
const { ensurePrismaClient } = await import("./steps/prisma-client.mjs");
await ensureInstalled();
ensurePrismaClient();

const { prepareChromium } = await import("./steps/browser.mjs");
const { fromRoot } = await import("./steps/paths.mjs");
const { runNode } = await import("./steps/run-node.mjs");
const chromium = await prepareChromium();
if (chromium.kind === "missing") {
  console.error(`sagascope: no screenshots: ${chromium.advice}`);
  process.exit(1);
}
const playwright = fromRoot("node_modules/@playwright/test/cli.js");
const args = [playwright, "test", "--config", "e2e/screenshots.config.ts", "--reporter=list"];
const chosen = process.argv.slice(2);
// Each spec gets a local stack of its own, because each creates the first admin and an order 42.
for (const spec of chosen.length > 0 ? chosen : ["every-page", "readme"]) {
  const exitCode = await runNode([...args, spec], { CHROMIUM_PATH: chromium.path });
  if (exitCode !== 0) process.exit(exitCode);
}
