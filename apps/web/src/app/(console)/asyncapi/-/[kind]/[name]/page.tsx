import type { Metadata } from "next";
import { notFound } from "next/navigation";
import { DocumentPage } from "@/features/asyncapi/document-page.tsx";
import { EventTypePage } from "@/features/asyncapi/event-type-page.tsx";
import { Page } from "@/features/shell/page.tsx";
import { decodeSegment, paths } from "@/lib/paths.ts";

type Props = PageProps<"/asyncapi/-/[kind]/[name]">;

export async function generateMetadata({ params }: Props): Promise<Metadata> {
  return { title: `${decodeSegment((await params).name)} AsyncAPI` };
}

/**
 * `/asyncapi/-/system/{project}` and `/asyncapi/-/import/{service}`. Takes the same query parameters as a machine's
 * AsyncAPI page. `/asyncapi/-/type/{type}?q=` shows an event type.
 */
export default async function Document({ params }: Props) {
  const { kind, name } = await params;
  if (kind !== "system" && kind !== "import" && kind !== "type") notFound();
  const label = decodeSegment(name);
  return (
    <Page layout="fit" crumbs={[{ label: "AsyncAPI", href: paths.asyncapi() }, { label }]}>
      {kind === "type" ? <EventTypePage type={label} /> : <DocumentPage kind={kind} name={label} />}
    </Page>
  );
}
