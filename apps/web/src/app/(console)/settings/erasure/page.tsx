import type { Metadata } from "next";
import { ErasurePage } from "@/features/erasure/erasure-page.tsx";
import { SettingsPage } from "../settings-page.tsx";

export const metadata: Metadata = { title: "Erase a customer" };

export default function SettingsErasurePage() {
  return (
    <SettingsPage title="Erase a customer">
      <ErasurePage />
    </SettingsPage>
  );
}
