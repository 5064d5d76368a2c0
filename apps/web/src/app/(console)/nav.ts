import type { NavSection } from "@/features/shell/nav-entry.ts";
import { paths } from "@/lib/paths.ts";
import type { RouterOutputs } from "@/trpc/react.tsx";

/** The one table behind the sidebar, the section tabs, the `g` shortcuts and the palette's "Go to" list. */
export function navSections(
  counts: Partial<RouterOutputs["shell"]["counts"]>,
  incidentCount?: number,
  role?: Pick<RouterOutputs["session"]["me"], "permissions" | "machines">,
): readonly NavSection[] {
  const isLimited = role?.machines !== undefined;
  const mayReadAudit = !isLimited && role?.permissions.includes("readAudit") !== false;
  const audit = { href: paths.audit(), label: "Audit", glyph: "audit" } as const;
  const sections: readonly NavSection[] = [
    {
      label: "Incidents",
      count: incidentCount || undefined,
      pages: [{ href: paths.overview(), label: "Incidents", glyph: "alert", key: "o" }],
      otherPages: [
        {
          href: paths.failedSagas(),
          label: "Compensated sagas",
          glyph: "st-compensated",
          key: "f",
        },
        { href: paths.retrying(), label: "Retrying", glyph: "replay" },
        { href: paths.replayJobs(), label: "Jobs", glyph: "replay", key: "r" },
      ],
    },
    {
      label: "Instances",
      needsMachines: true,

      otherPaths: ["/subjects"],
      pages: [
        { href: paths.instances(), label: "Instances", glyph: "instances", key: "i" },
        { href: paths.conversations(), label: "Conversations", glyph: "conversation", key: "c" },
      ],
    },
    {
      label: "Dead letters",

      pages: [{ href: paths.deadLetters(), label: "Dead letters", glyph: "st-dead", key: "d" }],
    },
    {
      label: "Machines",
      needsMachines: true,
      pages: [{ href: paths.machines(), label: "Machines", glyph: "machine", key: "h" }],
    },
    {
      label: "Choreography",
      isSystemWide: true,
      needsMachines: !counts.hasServices,
      pages: [{ href: paths.choreography(), label: "Choreography", glyph: "map", key: "m" }],
    },
    {
      label: "AsyncAPI",
      pages: [{ href: paths.asyncapi(), label: "AsyncAPI", glyph: "asyncapi", key: "a" }],
    },
    {
      label: "Runtime",
      isSystemWide: true,
      pages: [
        { href: paths.pipes(), label: "Queues and workers", glyph: "pipes", key: "p" },
        { href: paths.alerts(), label: "Alerts", glyph: "alert", key: "l" },
      ],
    },
    {
      label: "Settings",
      pages: [
        { href: paths.settings(), label: "Settings", glyph: "settings" },
        ...(mayReadAudit ? [audit] : []),
      ],
    },
  ];
  return sections.filter(
    ({ needsMachines, isSystemWide }) =>
      !(needsMachines && counts.hasOnlySources) && !(isSystemWide && isLimited),
  );
}
