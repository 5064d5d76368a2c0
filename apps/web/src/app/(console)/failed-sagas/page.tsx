import type { Metadata } from "next";
import { FailedSagasPage } from "@/features/failed-sagas/failed-sagas-page.tsx";
import { Page } from "@/features/shell/page.tsx";

export const metadata: Metadata = { title: "Failed sagas" };

export default function FailedSagas() {
  return (
    <Page layout="fit" crumbs={[{ label: "Failed sagas" }]}>
      <FailedSagasPage />
    </Page>
  );
}
