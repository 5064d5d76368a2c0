import { expect, it } from "vitest";
import Docs from "./page.tsx";

const open = (page: string) => Docs({ params: Promise.resolve({ page: page.split("/") }) });

it("a page that does not exist is not found", async () => {
  await expect(open("constructor")).rejects.toMatchObject({
    digest: expect.stringContaining("404"),
  });
});
