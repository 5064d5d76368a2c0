"use client";
import { FailedPage } from "@/features/shell/failed-page.tsx";

const reload = () => window.location.reload();

/** Shown when a page or layout throws, most often because the database is unreachable. */
export default function RenderError({ error }: { readonly error: { readonly digest?: string } }) {
  return <FailedPage digest={error.digest} onReload={reload} />;
}
