import type { Metadata } from "next";
import { FailedSagasPage } from "@/features/failed-sagas/failed-sagas-page.tsx";
import { Page } from "@/features/shell/page.tsx";

export const metadata: Metadata = { title: "Step failures" };

export default function FailedSagas() {
  return (
    <Page layout="fit" crumbs={[{ label: "Step failures" }]}>
      <FailedSagasPage />
    </Page>
  );
}
