import { cleanup, fireEvent, screen, waitFor } from "@testing-library/react";
import { afterEach, expect, it } from "vitest";
import type { Steps } from "@/trpc/story/use-steps.ts";
import { renderWithMockServer } from "@/trpc/testing/render-with-mock-server.tsx";
import { at, makeMoment, makeStep } from "../testing/make-instance.ts";
import { TimelinePanel } from "./timeline-panel.tsx";

afterEach(cleanup);

it("shows a note in the timeline between the steps around it, as text, and adds another", async () => {
  const notes = [{ id: "n-1", at: at(15), author: "Jonas", note: "<b>rang</b>" }];
  const moment = makeMoment({ notes }, [makeStep(1), makeStep(2)]);
  const { callsOf } = renderWithMockServer(
    <TimelinePanel moment={moment} story={{} as Steps} onSelect={() => {}} />,
    {
      "session.me": () => ({ permissions: ["resolve"], role: "responder" }),
      "instances.note": () => undefined,
    },
  );
  const field = await screen.findByRole("textbox", { name: "Note about this instance" });
  expect(screen.getAllByRole("listitem")[1]?.textContent).toContain("Jonas <b>rang</b>");
  fireEvent.change(field, { target: { value: "refund promised" } });
  fireEvent.click(screen.getByRole("button", { name: "Add note" }));
  await waitFor(() =>
    expect(callsOf("instances.note").map(({ input }) => input)).toEqual([
      { machineId: "fulfil", subject: "order-42", note: "refund promised" },
    ]),
  );
});
