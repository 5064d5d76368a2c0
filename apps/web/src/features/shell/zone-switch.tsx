"use client";
import { formatZone } from "@/lib/format-time.ts";
import { chooseUtc, localZone, useTimeZone } from "@/lib/time-zone.ts";
import { useHydrated } from "@/lib/use-hydrated.ts";
import { Menu, MenuCheckItem } from "@/ui/menu.tsx";

/** Shows the time zone used for all times on the page, and switches between the browser's zone and UTC. */
export function ZoneSwitch() {
  const zone = useTimeZone();
  const local = useHydrated() ? localZone() : "UTC";
  const isUtc = zone === "UTC";
  return (
    <Menu
      align="right"
      buttonClassName="inline-flex h-6.5 flex-none items-center rounded-2 px-2 text-12 whitespace-nowrap text-ink-2 hover:bg-surface-3"
      button={
        <>
          <span className="sr-only">Time zone:</span> {formatZone(new Date(), zone)}
        </>
      }
    >
      {local !== "UTC" && (
        <MenuCheckItem checked={!isUtc} onSelect={() => chooseUtc(false)}>
          {local}
        </MenuCheckItem>
      )}
      <MenuCheckItem checked={isUtc} onSelect={() => chooseUtc(true)}>
        {local === "UTC" ? "UTC (this browser’s zone)" : "UTC"}
      </MenuCheckItem>
    </Menu>
  );
}
