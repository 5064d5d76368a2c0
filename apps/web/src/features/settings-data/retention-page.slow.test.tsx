import { fireEvent, screen, within } from "@testing-library/react";
import { describe, expect, it } from "vitest";
import type { RouterOutputs } from "@/trpc/react.tsx";
import { type ReadPage, testReadStates, testRefusedRead } from "@/trpc/testing/read-states.tsx";
import { renderWithMockServer } from "@/trpc/testing/render-with-mock-server.tsx";
import { RetentionPage } from "./retention-page.tsx";

const RETENTION: RouterOutputs["settings"]["retention"] = {
  policies: [{ project: "shop", policy: {}, letters: {}, notedAt: new Date(0) }],
  partitions: [],
};
const read: ReadPage = {
  page: <RetentionPage />,
  path: "settings.retention",
  unreadable: "Retention",
  consequence: "Existing policies still apply.",
  answer: RETENTION,
  shown: "shop",
  none: {
    answer: { ...RETENTION, policies: [] },
    words: "No worker has reported its retention policy yet.",
  },
};

const DAY_MS = 86_400_000;
const day = (at: number) => new Date(Date.UTC(2026, 10, at));
const draw = (answer: typeof RETENTION) =>
  renderWithMockServer(read.page, {
    "session.me": () => ({ role: "admin", permissions: ["view", "administer"] }),
    "settings.retention": () => answer,
  });
const cellsOf = (table: HTMLElement) =>
  within(table)
    .getAllByRole("row")
    .slice(1)
    .map((row) => within(row).getAllByRole("cell"));

describe("RetentionPage", () => {
  it("shows a project's retention periods, including data kept forever", async () => {
    const policy = { events: 30 * DAY_MS, operations: 90 * DAY_MS };
    draw({ ...RETENTION, policies: RETENTION.policies.map((each) => ({ ...each, policy })) });
    const [shop = []] = cellsOf(await screen.findByRole("table", { name: "Policies" }));
    expect(shop.slice(1, 6).map(({ textContent }) => textContent)).toEqual([
      ...["30 d", "forever", "forever", "7 d, or while running", "90 d"],
    ]);
  });

  it("shows each partition's time range, without labelling daily partitions as weeks", async () => {
    const table = { what: "events" as const, rows: "7", bytes: "8192" };
    draw({
      ...RETENTION,
      partitions: [
        { ...table, name: "event_20261129", startsAt: day(29), endsAt: day(30) },
        { ...table, name: "event_p20261130", startsAt: day(30), endsAt: day(37) },
      ],
    });
    const rows = cellsOf(await screen.findByRole("table", { name: "Partitions" }));
    const timesOf = (cells: readonly HTMLElement[]) =>
      cells.flatMap((cell) => [...cell.querySelectorAll("time")]).map((time) => time.dateTime);
    expect(rows.map(timesOf)).toEqual([
      [day(29), day(30)].map((at) => at.toISOString()),
      [day(30), day(37)].map((at) => at.toISOString()),
    ]);
    expect(screen.queryByText("Weeks")).toBeNull();
  });

  it("says in a purge preview what needs the rows that are kept", async () => {
    const keptFor = { "open dead letters": 2, "running instances": 1_300 };
    renderWithMockServer(read.page, {
      "session.me": () => ({ role: "admin", permissions: ["view", "administer"] }),
      "settings.retention": () => RETENTION,
      "settings.previewPurge": () => ({
        purged: [
          { what: "events", kind: "rows", name: "event_old", rows: 5, kept: 1_302, keptFor },
        ],
      }),
    });
    fireEvent.click(await screen.findByRole("button", { name: "Preview purge" }));
    await screen.findByText(
      "5 rows would be deleted, 2 kept for open dead letters, 1,300 kept for running instances",
    );
  });

  testReadStates(read);
  testRefusedRead(read);
});
