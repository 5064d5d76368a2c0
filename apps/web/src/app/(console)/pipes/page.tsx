import type { Metadata } from "next";
import { PipesPage } from "@/features/pipes/pipes-page.tsx";
import { Page } from "@/features/shell/page.tsx";

export const metadata: Metadata = { title: "Queues and workers" };

export default function Pipes() {
  return (
    <Page crumbs={[{ label: "Queues and workers" }]}>
      <PipesPage />
    </Page>
  );
}
