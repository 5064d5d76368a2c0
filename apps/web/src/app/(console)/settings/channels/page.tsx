import type { Metadata } from "next";
import { ChannelsPage } from "@/features/alerts/channels-page.tsx";
import { SettingsPage } from "../settings-page.tsx";

export const metadata: Metadata = { title: "Alert channels" };

export default function Channels() {
  return (
    <SettingsPage title="Alert channels">
      <ChannelsPage />
    </SettingsPage>
  );
}
