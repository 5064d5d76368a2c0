"use client";

import type { PaletteItem } from "@/ui/palette-types.ts";
import { InstancePreview } from "./components/instance-preview.tsx";
import { SubjectPreview } from "./components/subject-preview.tsx";

const INSTANCE = /^instance ([^/]+)\/(.+)$/s;

/**
 * The preview beside the palette's highlighted result: the status of a subject or instance, or the full title of
 * anything else.
 */
export function HitPreview({ item }: { readonly item: PaletteItem }) {
  if (item.id.startsWith("subject ")) {
    const machineId = new URLSearchParams(item.href.split("?")[1]).get("machine") ?? undefined;
    return <SubjectPreview key={item.id} subject={item.title} machineId={machineId} />;
  }
  const [, machineId, subject] = INSTANCE.exec(item.id) ?? [];
  if (machineId && subject) {
    return <InstancePreview key={item.id} machineId={machineId} subject={subject} />;
  }
  return (
    <>
      <p className="mono text-14 font-semibold break-all">{item.title}</p>
      {item.subtitle && <p className="mt-1 text-12 break-words text-ink-2">{item.subtitle}</p>}
    </>
  );
}
