import { readFileSync } from "node:fs";
import { transformSync } from "esbuild";
import { expect, it, vi } from "vitest";
import * as zod from "zod";
import { createMemoryEngine } from "../../packages/core/src/testing/kit/memory-engine.ts";
import * as sagascope from "../../packages/sagascope/src/index.ts";
import { fromRoot } from "../steps/paths.mjs";

const page = readFileSync(fromRoot("docs/tutorial.md"), "utf8");
const starter = readFileSync(fromRoot("templates/starter/sagas/booking.ts"), "utf8");
const addedStep = page
  .split("## Add a step")[1]
  .split("\n## ")[0]
  .match(/(?<=^\+).*\n/gm)
  .join("");

it("the tutorial shows the saga that 'sagascope init' creates", () => {
  expect(page).toContain(starter);
});

it.each([
  [
    "compensates at once",
    "NonRetryableError",
    0,
    /^refunded \S*booking-13\S*\nreleased room 13$/,
    [],
  ],
  ["still retries after nine minutes", "Error", 9, /^$/, []],
  ["pauses after ten minutes", "Error", 11, /^$/, ["paused"]],
])(
  "the tutorial's saga %s when its added step throws %s",
  async (_, error, minutes, printed, reasons) => {
    const step = addedStep.replace("NonRetryableError", error);
    const source = starter.replace("  .machine();", (end) => step + end);
    const { code } = transformSync(source, { loader: "ts", format: "cjs" });
    const [module, log] = [{}, vi.fn()];
    new Function("module", "require", "console", code)(
      module,
      (name) => (name === "zod" ? zod : sagascope),
      { log },
    );
    const project = sagascope.defineProject({ name: "hotel", machines: [module.exports.booking] });

    const engine = createMemoryEngine(project);
    await engine.client.start("booking", "booking-13", {
      room: "13",
      amount: 180,
      currency: "EUR",
    });
    await engine.advance(minutes * 60_000);
    expect(log.mock.calls.join("\n")).toMatch(printed);
    expect((await engine.openLetters()).map(({ reason }) => reason)).toEqual(reasons);
  },
);
