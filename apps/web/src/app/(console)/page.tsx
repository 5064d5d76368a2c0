import type { Metadata } from "next";
import { OverviewPage } from "@/features/overview/overview-page.tsx";
import { Page } from "@/features/shell/page.tsx";

export const metadata: Metadata = { title: "Incidents" };

/** `/?range=` */
export default function Incidents() {
  return (
    <Page crumbs={[{ label: "Incidents" }]}>
      <OverviewPage />
    </Page>
  );
}
