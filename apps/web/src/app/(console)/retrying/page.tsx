import type { Metadata } from "next";
import { OverviewPage } from "@/features/overview/overview-page.tsx";
import { Page } from "@/features/shell/page.tsx";

export const metadata: Metadata = { title: "Incidents" };

/** The incidents, with brief retries too. */
export default function Retrying() {
  return (
    <Page crumbs={[{ label: "Incidents" }]}>
      <OverviewPage unfolds="recent" />
    </Page>
  );
}
