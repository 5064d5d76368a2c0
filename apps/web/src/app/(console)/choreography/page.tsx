import type { Metadata } from "next";
import { ChoreographyPage } from "@/features/choreography/choreography-page.tsx";
import { Page } from "@/features/shell/page.tsx";

export const metadata: Metadata = { title: "Choreography" };

/** `/choreography?view=&at=&type=&project=&subject=&machine=&findings=` */
export default function Choreography() {
  return (
    <Page crumbs={[{ label: "Choreography" }]}>
      <ChoreographyPage />
    </Page>
  );
}
