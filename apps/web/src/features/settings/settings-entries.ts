import type { GlyphName } from "@/ui/glyph-shapes.tsx";

export interface SettingsEntry {
  readonly href: string;
  readonly label: string;
  readonly description: string;
  readonly glyph: GlyphName;
  /** The permission required to view the page; absent if every user can open it. */
  readonly needs?: string;
  /** Whether a role that is limited to machines cannot use the page. */
  readonly isSystemWide?: boolean;
}

/** All settings pages, in display order. */
export const SETTINGS_ENTRIES: readonly SettingsEntry[] = [
  {
    href: "/settings/account",
    label: "Account",
    description: "Your password, second factor and sessions",
    glyph: "user",
  },
  {
    href: "/settings/users",
    label: "Users",
    description: "Invite users, change roles, reset passwords, disable accounts",
    glyph: "people",
    needs: "administer",
  },
  {
    href: "/settings/roles",
    label: "Roles",
    description: "Permissions, optionally limited to machines and sources",
    glyph: "shield",
    needs: "administer",
  },
  {
    href: "/settings/tokens",
    label: "API tokens",
    description: "For the command line, for sending events and for metrics",
    glyph: "link",
    needs: "administer",
  },
  {
    href: "/settings/channels",
    label: "Alert channels",
    description: "Alert destinations: signed webhook, Slack-compatible webhook or email",
    glyph: "send",
    needs: "administer",
  },
  {
    href: "/settings/retention",
    label: "Retention",
    description: "Retention periods and purge preview",
    glyph: "history",
    isSystemWide: true,
  },
  {
    href: "/settings/erasure",
    label: "Erase a customer",
    description: "Permanently delete one customer's data, after a dry run",
    glyph: "x",
    needs: "erase",
    isSystemWide: true,
  },
  {
    href: "/settings/redaction",
    label: "Redaction",
    description: "Redaction rules and a preview for any payload",
    glyph: "masked",
  },
  {
    href: "/settings/keys",
    label: "Seal keys",
    description: "Encryption keys in use, by id; key values are never shown",
    glyph: "key",
    needs: "administer",
  },
];
