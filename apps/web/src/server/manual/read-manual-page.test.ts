import { expect, it } from "vitest";
import { readManualPage } from "./read-manual-page.ts";

const read = (page: string) => readManualPage(page, import.meta.dirname);

it("readManualPage renders a docs page, with links that stay in the console", async () => {
  expect((await read("README"))?.html).toContain('href="/docs/tutorial"');
  const tutorial = await read("tutorial");
  expect(tutorial?.title).toMatch(/^Tutorial/);
  expect(tutorial?.html).toContain('href="/docs/reference/package#installing"');
  expect(tutorial?.html).toContain('id="send-events"');
});

it.each(["../README", "how-to/../../README", "/README", "missing", ""])(
  "readManualPage returns undefined for the missing or invalid page %j",
  async (page) => {
    expect(await read(page)).toBeUndefined();
  },
);
