import type { Metadata } from "next";
import { TokensPage } from "@/features/settings-access/tokens-page.tsx";
import { SettingsPage } from "../settings-page.tsx";

export const metadata: Metadata = { title: "API tokens" };

export default function SettingsTokensPage() {
  return (
    <SettingsPage title="API tokens">
      <TokensPage />
    </SettingsPage>
  );
}
