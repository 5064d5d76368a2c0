import type { Metadata } from "next";
import { JobsPage } from "@/features/replay-jobs/jobs-page.tsx";
import { Page } from "@/features/shell/page.tsx";

export const metadata: Metadata = { title: "Jobs" };

export default function ReplayJobs() {
  return (
    <Page layout="fit" crumbs={[{ label: "Jobs" }]}>
      <JobsPage />
    </Page>
  );
}
