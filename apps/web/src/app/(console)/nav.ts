import type { NavEntry } from "@/features/shell/nav-entry.ts";
import { paths } from "@/lib/paths.ts";

export function navEntries(counts: {
  readonly instancesActive?: number;
  readonly lettersOpen?: number;
  readonly hasOnlySources?: boolean;
}): readonly NavEntry[] {
  const machineEntries: readonly NavEntry[] = [
    { href: paths.machines(), label: "Machines", glyph: "machine", key: "h" },
    {
      href: paths.instances(),
      label: "Instances",
      glyph: "instances",
      key: "i",
      count: counts.instancesActive,
    },
    { href: paths.failedSagas(), label: "Failed sagas", glyph: "st-failed", key: "f" },
    { href: paths.conversations(), label: "Conversations", glyph: "conversation", key: "c" },
    { href: paths.choreography(), label: "Choreography", glyph: "map", key: "m" },
  ];
  return [
    { href: paths.overview(), label: "Overview", glyph: "overview", key: "o" },
    ...(counts.hasOnlySources ? [] : machineEntries),
    {
      href: paths.deadLetters(),
      label: "Dead letters",
      glyph: "st-dead",
      key: "d",
      count: counts.lettersOpen,
      tone: (counts.lettersOpen ?? 0) > 0 ? "bad" : "plain",
    },
    { href: paths.replayJobs(), label: "Replay jobs", glyph: "replay", key: "r" },
    { href: paths.asyncapi(), label: "AsyncAPI", glyph: "asyncapi", key: "a" },
    { href: paths.pipes(), label: "Queues and workers", glyph: "pipes", key: "p" },
    { href: paths.alerts(), label: "Alerts", glyph: "alert", key: "l" },
    { href: paths.audit(), label: "Audit", glyph: "audit", group: "more" },
    { href: paths.settings(), label: "Settings", glyph: "settings", group: "more" },
    { href: paths.docs(), label: "Documentation", glyph: "note", group: "more" },
  ];
}
