import type { Metadata } from "next";
import { ErasurePage } from "@/features/erasure/erasure-page.tsx";
import { Page } from "@/features/shell/page.tsx";
import { paths } from "@/lib/paths.ts";

export const metadata: Metadata = { title: "Erase a customer" };

export default function SettingsErasurePage() {
  return (
    <Page
      crumbs={[{ label: "Settings", href: paths.settings() }, { label: "Erase a customer" }]}
      layout="flow"
    >
      <ErasurePage />
    </Page>
  );
}
