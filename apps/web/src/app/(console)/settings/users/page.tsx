import type { Metadata } from "next";
import { UsersPage } from "@/features/settings-access/users-page.tsx";
import { SettingsPage } from "../settings-page.tsx";

export const metadata: Metadata = { title: "Users" };

export default function SettingsUsersPage() {
  return (
    <SettingsPage title="Users">
      <UsersPage />
    </SettingsPage>
  );
}
