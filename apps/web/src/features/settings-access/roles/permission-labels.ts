import type { Permission } from "@/trpc/use-me.ts";

export const PERMISSION_LABELS = {
  view: "view every page",
  dryRun: "run dry runs",
  replay: "replay dead letters",
  resolve: "resolve, archive and assign dead letters, and add notes",
  operate: "act on instances",
  readAudit: "read the audit",
  unseal: "see masked fields",
  replayEdited: "edit and replay",
  erase: "erase a customer's data",
  administer: "administer users, roles, tokens and settings",
} as const satisfies Record<Permission, string>;

/** All permissions, in display order. */
export const ALL_PERMISSIONS = Object.keys(PERMISSION_LABELS) as readonly Permission[];
