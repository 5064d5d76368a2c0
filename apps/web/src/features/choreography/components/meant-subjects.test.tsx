import { QueryClient, QueryClientProvider } from "@tanstack/react-query";
import { cleanup, render, screen, waitFor } from "@testing-library/react";
import { afterEach, expect, it, vi } from "vitest";
import { paths } from "@/lib/paths.ts";
import { MeantSubjects } from "./meant-subjects.tsx";

const { set } = vi.hoisted(() => ({ set: vi.fn() }));

vi.mock("@/lib/use-url-params.ts", () => ({ useUrlParams: () => ({ set }) }));
vi.mock("@/trpc/react.tsx", () => {
  const subjects = ["claim-102", "order-102", "claim-1020", "claim-103", "claim-1030"];
  const queryOptions = ({ text }: { text: string }) => {
    const hits = subjects
      .filter((id) => id.includes(text))
      .map((id) => ({ id, exact: id.endsWith(text) }));
    return { queryKey: [text], queryFn: () => ({ groups: [{ kind: "subject", hits }] }) };
  };
  return { useTRPC: () => ({ search: { all: { queryOptions } } }) };
});

afterEach(() => {
  cleanup();
  set.mockClear();
});

const show = (text: string) =>
  render(
    <QueryClientProvider client={new QueryClient()}>
      <MeantSubjects text={text} />
    </QueryClientProvider>,
  );

it("offers the path of each subject that has a number, and of none that only begins with it", async () => {
  show("102");
  const links = await screen.findAllByText(/Show the path/);
  expect(links.map((link) => link.getAttribute("href"))).toEqual([
    paths.choreography({ subject: "claim-102" }),
    paths.choreography({ subject: "order-102" }),
  ]);
  expect(set).not.toHaveBeenCalled();
});

it("says that nothing is recorded only after the search has found nothing", async () => {
  const { container } = show("102");
  expect(container.textContent).toBe("");
  await screen.findByText("Several subjects match 102.");
  expect(container.textContent).not.toContain("Nothing is recorded");
  show("999");
  await screen.findByText("Nothing is recorded for this subject.");
});

it("opens the path if only one subject has the number", async () => {
  show("103");
  await waitFor(() => expect(set).toHaveBeenCalledWith({ subject: "claim-103" }));
});
