import type { Metadata } from "next";
import { MachinesPage } from "@/features/overview/machines-page.tsx";
import { Page } from "@/features/shell/page.tsx";

export const metadata: Metadata = { title: "Machines" };

/** `/machines?range=&start=` */
export default function Machines() {
  return (
    <Page crumbs={[{ label: "Machines" }]}>
      <MachinesPage />
    </Page>
  );
}
