import type { Metadata } from "next";
import { RetentionPage } from "@/features/settings-data/retention-page.tsx";
import { SettingsPage } from "../settings-page.tsx";

export const metadata: Metadata = { title: "Retention" };

export default function SettingsRetentionPage() {
  return (
    <SettingsPage title="Retention">
      <RetentionPage />
    </SettingsPage>
  );
}
