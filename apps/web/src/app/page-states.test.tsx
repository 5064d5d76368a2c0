import { cleanup, screen } from "@testing-library/react";
import type { ReactNode } from "react";
import { afterEach, describe, expect, it, vi } from "vitest";
import { AlertsPage } from "@/features/alerts/alerts-page.tsx";
import { ChannelsPage } from "@/features/alerts/channels-page.tsx";
import { EventTypePage } from "@/features/asyncapi/event-type-page.tsx";
import { AuditPage } from "@/features/audit/audit-page.tsx";
import { LetterPage } from "@/features/dead-letters/letter-page.tsx";
import { LettersPage } from "@/features/dead-letters/letters-page.tsx";
import { OverviewPage } from "@/features/overview/overview-page.tsx";
import { PipesPage } from "@/features/pipes/pipes-page.tsx";
import { JobPage } from "@/features/replay-jobs/job-page.tsx";
import { JobsPage } from "@/features/replay-jobs/jobs-page.tsx";
import { sentence } from "@/lib/sentence.ts";
import {
  type Answers,
  NEVER_RESPONDS,
  refusal,
  renderWithMockServer,
} from "@/trpc/testing/render-with-mock-server.tsx";

vi.mock("next/navigation", () => ({
  useRouter: () => ({ push: () => {} }),
  usePathname: () => "/",
  useSearchParams: () => new URLSearchParams(),
}));

/** Each entry holds the name of the data that the page loads, the page itself, and its empty-state text. */
const PAGES: readonly (readonly [string, ReactNode, RegExp])[] = [
  ["the incidents", <OverviewPage key="page" />, /^Nothing needs a person/],
  ["the totals", <OverviewPage key="page" />, /^No machine is registered/],
  ["queues and workers", <PipesPage key="page" />, /^Nothing was dispatched/],
  ["alerts", <AlertsPage key="page" />, /^No (alert rules|active alerts)/],
  ["channels", <ChannelsPage key="page" />, /^No alert channels/],
  ["the audit", <AuditPage key="page" />, /^No (audit|matching) entries/],
  ["dead letters", <LettersPage key="page" />, /^No (matching )?dead letters/],
  ["causes", <LettersPage key="page" />, /^No (matching )?dead letters/],
  ["the dead letter", <LetterPage key="page" id="l-1" renderChart={() => null} />, /not found/],
  ["the event type", <EventTypePage key="page" type="order.paid" />, /^No document describes/],
  ["replay jobs", <JobsPage key="page" />, /^No replay jobs/],
  ["the job", <JobPage key="page" id="j-1" />, /not found/],
];

/** Mock an admin session, and the same response for every other procedure. */
function answerAll(answer: () => unknown): Answers {
  const session = () => ({ role: "admin", permissions: ["view", "administer"] });
  return new Proxy({}, { get: (_answers, path) => (path === "session.me" ? session : answer) });
}

afterEach(cleanup);

describe.each(PAGES)("the page that loads %s", (what, page, empty) => {
  it("shows a loading state until the server answers", async () => {
    renderWithMockServer(
      page,
      answerAll(() => NEVER_RESPONDS),
    );
    expect(await screen.findAllByText(`Loading ${what}`)).not.toEqual([]);
    expect(screen.queryByText(empty)).toBeNull();
  });

  it("shows a failed request as an error, never as an empty page", async () => {
    const fail = () => {
      throw refusal("INTERNAL_SERVER_ERROR", "the database did not answer");
    };
    renderWithMockServer(page, answerAll(fail));
    expect(await screen.findAllByText(`${sentence(what)} could not be loaded`)).not.toEqual([]);
    expect(screen.queryByText(`Loading ${what}`)).toBeNull();
    expect(screen.queryByText(empty)).toBeNull();
  });
});
