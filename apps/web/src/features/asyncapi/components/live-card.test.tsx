import { cleanup, screen } from "@testing-library/react";
import { afterEach, describe, expect, it } from "vitest";
import { renderWithMockServer } from "@/trpc/testing/render-with-mock-server.tsx";
import type { Document, Message, Traffic } from "../document.ts";
import { LiveCard } from "./live-card.tsx";

const MESSAGE = { key: "m", direction: "receives", type: "payment.captured" } as Message;
const TRAFFIC = {
  since: new Date(0),
  isCut: false,
  types: [],
  letters: [{ type: "payment.captured", open: 3 }],
} as unknown as Traffic;

const hrefOn = (document: Pick<Document, "kind" | "name">) => {
  renderWithMockServer(
    <LiveCard
      message={MESSAGE}
      document={{ ...document, consumers: [] } as unknown as Document}
      traffic={TRAFFIC}
      hasFailed={false}
    />,
    {},
  );
  return screen.getByRole("link", { name: /Open dead letters of this type/ }).getAttribute("href");
};

afterEach(cleanup);

describe("LiveCard", () => {
  it.each([
    [undefined, "no known consumer"],
    [["payment"], "none that your role can see"],
  ])(
    "describes a message without visible consumers to a role limited to %s",
    async (machines, text) => {
      renderWithMockServer(
        <LiveCard
          message={{ ...MESSAGE, direction: "sends" }}
          document={{ kind: "machine", name: "payment", consumers: [] } as unknown as Document}
          traffic={TRAFFIC}
          hasFailed={false}
        />,
        { "session.me": () => ({ permissions: ["view"], machines }) },
      );
      expect((await screen.findByText(text)).parentElement?.textContent).toContain("Consumed by");
    },
  );

  it("links to a dead-letter list that is filtered by the message's event type", () => {
    expect(hrefOn({ kind: "machine", name: "mail" })).toBe(
      "/dead-letters?machine=mail&type=payment.captured",
    );
    cleanup();
    expect(hrefOn({ kind: "system", name: "shop" })).toBe("/dead-letters?type=payment.captured");
  });
});
