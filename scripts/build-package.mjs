// Runs before `npm pack`: builds `dist`, installing dependencies first in a fresh clone.
await import("./steps/ready.mjs");
const { buildPackage } = await import("./package/build.mjs");
await buildPackage();
