import type { Metadata } from "next";
import { KeysPage } from "@/features/settings-data/keys-page.tsx";
import { SettingsPage } from "../settings-page.tsx";

export const metadata: Metadata = { title: "Seal keys" };

export default function SettingsKeysPage() {
  return (
    <SettingsPage title="Seal keys">
      <KeysPage />
    </SettingsPage>
  );
}
