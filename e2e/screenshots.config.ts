import { defineConfig } from "@playwright/test";
import tests from "./playwright.config.ts";

/** Takes the documentation's screenshots: `npm run screenshots`. */
export default defineConfig({
  ...tests,
  testDir: "screenshots",
  workers: 1, // the specs share one local stack
  timeout: 600_000,
  projects: [{ name: "screenshots" }],
});
