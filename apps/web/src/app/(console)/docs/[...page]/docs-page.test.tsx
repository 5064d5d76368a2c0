import { expect, it } from "vitest";
import { MOVED_PAGES } from "@/server/manual/moved-pages.ts";
import { readManualPage } from "@/server/manual/read-manual-page.ts";
import Docs from "./page.tsx";

const open = (page: string) => Docs({ params: Promise.resolve({ page: page.split("/") }) });
const read = (page: string) => readManualPage(page, import.meta.dirname);

it.each([...MOVED_PAGES])(
  "/docs/%s redirects permanently to %s, which exists",
  async (from, to) => {
    await expect(open(from)).rejects.toMatchObject({
      digest: expect.stringContaining(`;/docs/${to};308`),
    });
    const [page = "", section = ""] = to.split("#");
    expect((await read(page))?.html).toContain(section ? `id="${section}"` : "<h1");
    expect(await read(from), "a page that the redirect hides").toBeUndefined();
  },
);

it("a page that never existed is not found", async () => {
  await expect(open("constructor")).rejects.toMatchObject({
    digest: expect.stringContaining("404"),
  });
});
