import { keepPreviousData, useQuery } from "@tanstack/react-query";
import { act, cleanup, fireEvent, screen } from "@testing-library/react";
import { useState } from "react";
import { afterEach, describe, expect, it, vi } from "vitest";
import { currentQueryData, QueryView } from "./query-view.tsx";
import { useTRPC } from "./react.tsx";
import {
  NEVER_RESPONDS,
  refusal,
  renderWithMockServer,
} from "./testing/render-with-mock-server.tsx";

afterEach(() => {
  cleanup();
  vi.useRealTimers();
});

function Names({ grows }: { readonly grows?: boolean }) {
  const trpc = useTRPC();
  const [cause, setCause] = useState("one");
  const query = useQuery(
    trpc.deadLetters.care.queryOptions({ cause }, { placeholderData: keepPreviousData }),
  );
  return (
    <>
      <button type="button" onClick={() => setCause("other")}>
        Other
      </button>
      <p>known: {currentQueryData(query)?.assignee ?? "…"}</p>
      <QueryView query={query} what="names" consequence="There may be some." grows={grows}>
        {({ assignee }) => <b>{assignee}</b>}
      </QueryView>
    </>
  );
}

const answers = (other: () => unknown) => ({
  "deadLetters.care": ({ cause }: { readonly cause: string }) =>
    cause === "one" ? { assignee: "Mara" } : other(),
});

describe("QueryView", () => {
  it("shows the previous query's data only briefly while the next one loads", async () => {
    renderWithMockServer(
      <Names />,
      answers(() => NEVER_RESPONDS),
    );
    await screen.findByText("Mara");
    vi.useFakeTimers();
    fireEvent.click(screen.getByRole("button"));
    expect(screen.getByText("Mara")).toBeDefined();
    expect(screen.getByText("known: …")).toBeDefined();
    act(() => void vi.advanceTimersByTime(500));
    expect(screen.queryByText("Mara")).toBeNull();
    expect(screen.getByText("Loading names")).toBeDefined();
  });

  it("keeps the previous data while loading if the `grows` prop is set", async () => {
    renderWithMockServer(
      <Names grows />,
      answers(() => NEVER_RESPONDS),
    );
    await screen.findByText("Mara");
    vi.useFakeTimers();
    fireEvent.click(screen.getByRole("button"));
    act(() => void vi.advanceTimersByTime(500));
    expect(screen.getByText("Mara")).toBeDefined();
  });

  it("hides the previous rows if the new query fails", async () => {
    renderWithMockServer(
      <Names />,
      answers(() => {
        throw refusal("INTERNAL_SERVER_ERROR", "the database did not answer");
      }),
    );
    await screen.findByText("Mara");
    fireEvent.click(screen.getByRole("button"));
    expect((await screen.findByRole("alert")).textContent).toContain("Names could not be loaded");
    expect(screen.queryByText("Mara")).toBeNull();
  });
});
