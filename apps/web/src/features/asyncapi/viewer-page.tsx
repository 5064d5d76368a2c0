"use client";

import { paths } from "@/lib/paths.ts";
import { useUrlParams } from "@/lib/use-url-params.ts";
import { ButtonLink } from "@/ui/button.tsx";
import { PageTitle } from "@/ui/page-title.tsx";
import type { DocumentKind } from "./document.ts";

/**
 * Shows a document in the official AsyncAPI viewer, for users who are familiar with it. The viewer runs in a frame with
 * an opaque origin; see `viewer-frame.ts`.
 */
export function ViewerPage({ kind, name }: { readonly kind: DocumentKind; readonly name: string }) {
  const url = useUrlParams();
  const version = Number(url.get("version")) || undefined;
  return (
    <>
      <PageTitle
        title={name}
        sub="The whole document, in the official viewer of AsyncAPI"
        actions={
          <ButtonLink glyph="left" href={paths.asyncapiDocument(kind, name, { version })}>
            Pages
          </ButtonLink>
        }
      />
      <iframe
        title="AsyncAPI viewer"
        sandbox="allow-scripts allow-popups"
        src={paths.asyncapiFrame(kind, name, { version })}
        className="min-h-[80vh] w-full flex-1 rounded-3 border border-line bg-white"
      />
    </>
  );
}
