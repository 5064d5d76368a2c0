import { expect, it } from "vitest";
import { readManualPage } from "./read-manual-page.ts";

const read = (page: string) => readManualPage(page, import.meta.dirname);

it("renders a page of the docs, with links that stay in the console", async () => {
  expect((await read("README"))?.html).toContain('href="/docs/tutorial"');
  const tutorial = await read("tutorial");
  expect(tutorial?.title).toMatch(/^Tutorial/);
  expect(tutorial?.html).toContain('href="/docs/reference/package#installing"');
  expect(tutorial?.html).toContain('id="send-events"');
});

it.each(["../README", "how-to/../../README", "/README", "missing", ""])(
  "has no page %j",
  async (page) => {
    expect(await read(page)).toBeUndefined();
  },
);
