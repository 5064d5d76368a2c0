import type { Metadata } from "next";
import { RetryingPage } from "@/features/failed-sagas/retrying-page.tsx";
import { Page } from "@/features/shell/page.tsx";

export const metadata: Metadata = { title: "Retrying" };

export default function Retrying() {
  return (
    <Page layout="fit" crumbs={[{ label: "Retrying" }]}>
      <RetryingPage />
    </Page>
  );
}
