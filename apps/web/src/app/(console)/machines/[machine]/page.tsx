import type { Metadata } from "next";
import { Page } from "@/features/shell/page.tsx";
import { decodeSegment, paths } from "@/lib/paths.ts";
import { MachineView } from "./machine-view.tsx";

type Props = PageProps<"/machines/[machine]">;

export async function generateMetadata({ params }: Props): Promise<Metadata> {
  return { title: decodeSegment((await params).machine) };
}

/** `/machines/{machine}?version=` */
export default async function Machine({ params }: Props) {
  const machineId = decodeSegment((await params).machine);
  return (
    <Page crumbs={[{ label: "Machines", href: paths.machines() }, { label: machineId }]}>
      <MachineView machineId={machineId} />
    </Page>
  );
}
