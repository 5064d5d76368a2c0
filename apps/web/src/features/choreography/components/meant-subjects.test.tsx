import { QueryClient, QueryClientProvider } from "@tanstack/react-query";
import { cleanup, render, screen } from "@testing-library/react";
import { afterEach, expect, it, vi } from "vitest";
import { paths } from "@/lib/paths.ts";
import { MeantSubjects } from "./meant-subjects.tsx";

vi.mock("@/trpc/react.tsx", () => {
  const hits = [
    { id: "claim-102", exact: true },
    { id: "claim-1020", exact: false },
  ];
  const queryFn = () => ({ groups: [{ kind: "subject", hits }] });
  const all = { queryOptions: (input: unknown) => ({ queryKey: [input], queryFn }) };
  return { useTRPC: () => ({ search: { all } }) };
});

afterEach(cleanup);

it("offers the path of the subject that has a number, and of none that only begins with it", async () => {
  render(
    <QueryClientProvider client={new QueryClient()}>
      <MeantSubjects text="102" />
    </QueryClientProvider>,
  );
  const links = await screen.findAllByText(/Show the path/);
  expect(links.map((link) => link.getAttribute("href"))).toEqual([
    paths.choreography({ subject: "claim-102" }),
  ]);
});
