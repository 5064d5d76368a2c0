"use client";

import { Note } from "@/ui/note.tsx";
import { useServices } from "./use-services.ts";

/** Names a machine's paused and unavailable services, and links to the element `services` on the same page. */
export function HeldServicesNote({ machineId }: { readonly machineId: string }) {
  const held = (useServices().data ?? []).filter(
    (one) => one.machineId === machineId && ["paused", "unavailable"].includes(one.status),
  );
  if (held.length === 0) return null;
  const title = held.map(({ name, status }) => `${name} is ${status}.`).join(" ");
  return (
    <Note kind="warn" title={title} className="wrap-anywhere">
      <a href="#services" className="link">
        View outages and pauses
      </a>
    </Note>
  );
}
