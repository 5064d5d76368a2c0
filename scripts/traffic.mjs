// `npm run traffic -- --rate 200 --orders 10000`: sends the example's orders to the console running in this folder, or
// to the one given by SAGASCOPE_URL and SAGASCOPE_INGEST_TOKEN.
const { requireNode } = await import("./steps/node-version.mjs");
requireNode(process.versions.node);
const { ensureInstalled } = await import("./steps/install.mjs");
const { findRunningStack } = await import("./steps/running-stack.mjs");

await ensureInstalled();
const found = process.env.SAGASCOPE_URL ? {} : findRunningStack();
if (found === undefined) {
  console.error(
    "sagascope: no local stack is running: run `npm start` first, or set SAGASCOPE_URL",
  );
  process.exit(1);
}
Object.assign(process.env, found);

const { register } = await import("tsx/esm/api");
register();
await import("../examples/fulfilment/traffic/main.ts");
