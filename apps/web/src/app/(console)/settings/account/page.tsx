import type { Metadata } from "next";
import { AccountPage } from "@/features/settings-access/account-page.tsx";
import { SettingsPage } from "../settings-page.tsx";

export const metadata: Metadata = { title: "Account" };

export default function SettingsAccountPage() {
  return (
    <SettingsPage title="Account">
      <AccountPage />
    </SettingsPage>
  );
}
