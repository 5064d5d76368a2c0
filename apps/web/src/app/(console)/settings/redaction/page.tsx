import type { Metadata } from "next";
import { RedactionPage } from "@/features/settings-data/redaction-page.tsx";
import { SettingsPage } from "../settings-page.tsx";

export const metadata: Metadata = { title: "Redaction" };

export default function SettingsRedactionPage() {
  return (
    <SettingsPage title="Redaction">
      <RedactionPage />
    </SettingsPage>
  );
}
