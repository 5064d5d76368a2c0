import type { Metadata } from "next";
import { Page } from "@/features/shell/page.tsx";
import { decodeSegment, paths } from "@/lib/paths.ts";
import { SubjectView } from "./subject-view.tsx";

type Props = PageProps<"/subjects/[subject]">;

export async function generateMetadata({ params }: Props): Promise<Metadata> {
  return { title: decodeSegment((await params).subject) };
}

/** `/subjects/{subject}?machine=&section=` */
export default async function Subject({ params }: Props) {
  const subject = decodeSegment((await params).subject);
  return (
    <Page crumbs={[{ label: "Instances", href: paths.instances() }, { label: subject }]}>
      <SubjectView subject={subject} />
    </Page>
  );
}
