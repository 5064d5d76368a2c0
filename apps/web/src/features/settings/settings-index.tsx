"use client";

import { useMe } from "@/trpc/use-me.ts";
import { Card } from "@/ui/card.tsx";
import { Glyph } from "@/ui/glyph.tsx";
import { Link } from "@/ui/link.tsx";
import { PageTitle } from "@/ui/page-title.tsx";
import { SETTINGS_ENTRIES } from "./settings-entries.ts";

/** Lists all settings pages, and marks those that the user's role cannot open. */
export function SettingsIndex() {
  const me = useMe();
  const may = (needs: string | undefined) =>
    needs === undefined || me.data?.permissions.some((each) => each === needs) !== false;
  return (
    <>
      <PageTitle title="Settings" />
      <Card label="Settings" className="max-w-180">
        <ul>
          {SETTINGS_ENTRIES.map(({ href, label, description, glyph, needs, isSystemWide }) => (
            <li key={href} className="border-line not-first:border-t">
              <Link
                href={href}
                className="flex items-center gap-3 px-3.5 py-2.5 hover:bg-surface-2"
              >
                <Glyph name={glyph} className="text-ink-2" />
                <span className="min-w-0 flex-1">
                  <b className="block font-strong">{label}</b>
                  <span className="text-12 text-ink-3">{description}</span>
                </span>
                {(!may(needs) || (isSystemWide && me.data?.machines)) && (
                  <span className="text-12 text-ink-3">not available to your role</span>
                )}
                <Glyph name="right" size="sm" className="text-ink-3" />
              </Link>
            </li>
          ))}
        </ul>
      </Card>
    </>
  );
}
