import { useQuery } from "@tanstack/react-query";
import { cleanup, screen } from "@testing-library/react";
import { afterEach, expect, it, vi } from "vitest";
import { useTRPC } from "@/trpc/react.tsx";
import { renderWithMockServer } from "@/trpc/testing/render-with-mock-server.tsx";
import { QuietNote, useQuietCount } from "./quiet-note.tsx";

afterEach(cleanup);

function Page() {
  const counts = useQuery(useTRPC().shell.counts.queryOptions());
  return (
    <>
      {counts.data && "loaded"}
      <QuietNote count={useQuietCount()} />
    </>
  );
}

function show(hasServices: boolean) {
  const quiet = vi.fn(() => ({ groups: [{ count: 4 }, { count: 1 }] }));
  renderWithMockServer(<Page />, {
    "shell.counts": () => ({ hasServices }),
    "choreography.quiet": quiet,
  });
  return quiet;
}

it("links to the quiet orders", async () => {
  show(true);
  const link = await screen.findByRole("link", { name: "5 orders have gone quiet" });
  expect(link.getAttribute("href")).toBe("/choreography?quiet=1");
});

it("does not ask for them without observed services, as for a limited role", async () => {
  const quiet = show(false);
  await screen.findByText("loaded");
  expect(quiet).not.toHaveBeenCalled();
});
