import type { Metadata } from "next";
import { notFound } from "next/navigation";
import { Page } from "@/features/shell/page.tsx";
import { paths } from "@/lib/paths.ts";
import { readManualPage } from "@/server/manual/read-manual-page.ts";
import "./manual.css";

export const metadata: Metadata = { title: "Documentation" };

/** `/docs/{page}`: the documentation of the running release. */
export default async function Docs(props: {
  readonly params: Promise<{ readonly page: readonly string[] }>;
}) {
  const name = (await props.params).page.join("/");
  const page = await readManualPage(name);
  if (!page) notFound();
  return (
    <Page crumbs={[{ label: "Documentation", href: paths.docs() }, { label: page.title }]}>
      {/* biome-ignore lint/security/noDangerouslySetInnerHtml: our own Markdown files, with their raw HTML escaped */}
      <article className="manual" dangerouslySetInnerHTML={{ __html: page.html }} />
    </Page>
  );
}
