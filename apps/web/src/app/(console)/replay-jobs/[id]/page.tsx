import type { Metadata } from "next";
import { JobPage } from "@/features/replay-jobs/job-page.tsx";
import { Page } from "@/features/shell/page.tsx";
import { elideMiddle } from "@/lib/elide-middle.ts";
import { decodeSegment, paths } from "@/lib/paths.ts";

export const metadata: Metadata = { title: "Replay job" };

export default async function ReplayJob({ params }: PageProps<"/replay-jobs/[id]">) {
  const id = decodeSegment((await params).id);
  return (
    <Page
      layout="fit"
      crumbs={[{ label: "Jobs", href: paths.replayJobs() }, { label: elideMiddle(id) }]}
    >
      <JobPage id={id} />
    </Page>
  );
}
