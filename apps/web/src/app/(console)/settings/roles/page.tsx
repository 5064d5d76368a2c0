import type { Metadata } from "next";
import { RolesPage } from "@/features/settings-access/roles-page.tsx";
import { SettingsPage } from "../settings-page.tsx";

export const metadata: Metadata = { title: "Roles" };

export default function SettingsRolesPage() {
  return (
    <SettingsPage title="Roles">
      <RolesPage />
    </SettingsPage>
  );
}
