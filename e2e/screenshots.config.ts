import { defineConfig } from "@playwright/test";
import tests from "./playwright.config.ts";

/** Takes the documentation's screenshots: `npm run screenshots`. */
export default defineConfig({
  ...tests,
  testDir: "screenshots",
  timeout: 600_000,
  projects: [{ name: "screenshots" }],
});
