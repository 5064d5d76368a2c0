// Runs at the end of `npm install` in a checkout, including the temporary one that npm makes for a git dependency.
import { ensurePrismaClient } from "./steps/prisma-client.mjs";

ensurePrismaClient();

// npm skips `prepack` for a git dependency, and sets this variable only while it prepares one.
if (process.env._PACOTE_NO_PREPARE_) {
  const { buildPackage } = await import("./package/build.mjs");
  await buildPackage();
}
