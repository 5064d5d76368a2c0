"use client";

import { paths } from "@/lib/paths.ts";
import { ButtonLink } from "@/ui/button.tsx";
import { Card } from "@/ui/card.tsx";

/** The 404 page. Shows no console data, because the visitor may not be signed in. */
export function NoSuchPage() {
  return (
    <main className="grid min-h-dvh place-items-center p-5">
      <Card className="w-full max-w-90 p-5">
        <p className="text-12 font-semibold text-ink-3">Sagascope · 404</p>
        <h1 className="text-20 font-semibold tracking-[-.018em]">Page not found</h1>
        <p className="mt-1 text-12 text-ink-2">
          The address may be mistyped, or the page may be disabled.
        </p>
        <div className="mt-4 flex flex-col">
          <ButtonLink href={paths.overview()} kind="solid">
            Go to the overview
          </ButtonLink>
        </div>
      </Card>
    </main>
  );
}
