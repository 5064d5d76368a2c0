import { cleanup, screen } from "@testing-library/react";
import { afterEach, expect, it } from "vitest";
import { NEVER_RESPONDS, renderWithMockServer } from "@/trpc/testing/render-with-mock-server.tsx";
import { SiblingList } from "./sibling-list.tsx";

const CALM = { incidents: 0, failingInputs: 0, isStalled: false, hasWorker: true };
const ANSWERS: Readonly<Record<string, unknown>> = {
  one: { ...CALM, href: "https://one.test/" },
  two: { ...CALM, incidents: 3, hasWorker: false, href: "https://two.test/" },
  three: { failed: "it could not be reached" },
  four: NEVER_RESPONDS,
};

afterEach(cleanup);

it("names each sibling's problems, and never calls one calm that has not answered", async () => {
  renderWithMockServer(<SiblingList names={Object.keys(ANSWERS)} />, {
    "incidents.sibling": ({ name }: { name: string }) => ANSWERS[name],
  });
  const link = await screen.findByRole("link", { name: "Open the incidents of two" });
  expect(link.getAttribute("href")).toBe("https://two.test/");
  expect(screen.getAllByRole("listitem").map((row) => row.querySelector("p")?.textContent)).toEqual(
    [
      "one has no open incidents",
      "two has 3 open incidents and no running worker",
      "three was not checked: it could not be reached. There may be incidents.",
      "four is being checked…",
    ],
  );
});
