import { namesItsMachine } from "@sagascope/core/internal/words";
import type { Metadata } from "next";
import { Page } from "@/features/shell/page.tsx";
import { decodeSegment, paths } from "@/lib/paths.ts";
import { InstanceView } from "./instance-view.tsx";

type Props = PageProps<"/instances/[machine]/[subject]">;

export async function generateMetadata({ params }: Props): Promise<Metadata> {
  const { machine, subject } = await params;
  const at = { machineId: decodeSegment(machine), subject: decodeSegment(subject) };
  return { title: namesItsMachine(at) ? at.subject : `${at.machineId} ${at.subject}` };
}

/** `/instances/{machine}/{subject}?step=&view=&rev=&tab=` */
export default async function Instance({ params }: Props) {
  const { machine, subject } = await params;
  const machineId = decodeSegment(machine);
  const key = decodeSegment(subject);
  return (
    <Page
      crumbs={[
        { label: "Instances", href: paths.instances() },
        { label: machineId, href: paths.machine(machineId) },
        { label: key },
      ]}
    >
      <InstanceView machineId={machineId} subject={key} />
    </Page>
  );
}
