import type { Metadata } from "next";
import { OverviewPage } from "@/features/overview/overview-page.tsx";
import { Page } from "@/features/shell/page.tsx";

export const metadata: Metadata = { title: "Incidents" };

/** `/failed-sagas?machine=&ended=`: the incidents, with every group of compensated sagas. */
export default function FailedSagas() {
  return (
    <Page crumbs={[{ label: "Incidents" }]}>
      <OverviewPage unfolds="history" />
    </Page>
  );
}
