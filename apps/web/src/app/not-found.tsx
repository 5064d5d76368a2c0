import type { Metadata } from "next";
import { NoSuchPage } from "@/features/shell/no-such-page.tsx";

export const metadata: Metadata = { title: "No such page" };

/** Replaces Next's default 404 page, whose inline style the content security policy would block. */
export default function NotFound() {
  return <NoSuchPage />;
}
