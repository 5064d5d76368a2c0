import { defineConfig } from "@playwright/test";
import tests from "./playwright.config.ts";

/** Takes the documentation's screenshots: `npm run screenshots`. */
export default defineConfig({
  ...tests,
  globalSetup: [], // each spec starts the stack that it needs
  testDir: "screenshots",
  workers: 1,
  timeout: 600_000,
  projects: [{ name: "screenshots" }],
});
