import type { ReactNode } from "react";
import { Page } from "@/features/shell/page.tsx";
import { paths } from "@/lib/paths.ts";

export function SettingsPage(props: { readonly title: string; readonly children: ReactNode }) {
  const crumbs = [{ label: "Settings", href: paths.settings() }, { label: props.title }];
  return <Page crumbs={crumbs}>{props.children}</Page>;
}
