"use client";

import { groupBy } from "@sagascope/core/internal/group-by";
import { useRegisteredKeys } from "../../lib/keys/use-keys.ts";
import { Label } from "../../ui/card.tsx";
import { Dialog } from "../../ui/dialog.tsx";
import { Kbd } from "../../ui/kbd.tsx";

/** Lists the current page's keyboard shortcuts by group. */
export function KeysDialog(props: { readonly open: boolean; readonly onClose: () => void }) {
  const latest = new Map(useRegisteredKeys().map((binding) => [binding.keys, binding]));
  const groups = [...groupBy(latest.values(), ({ group }) => group)];
  return (
    <Dialog
      open={props.open}
      onClose={props.onClose}
      label="Keyboard shortcuts"
      className="m-auto w-[620px]"
      sub="on this page"
    >
      <div className="columns-1 gap-8 overflow-y-auto px-5 py-4 narrow:columns-2">
        {groups.map(([group, bindings]) => (
          <div key={group} className="mb-4 break-inside-avoid">
            <Label className="mb-1">{group}</Label>
            {bindings.map(({ keys, label }) => (
              <div key={keys} className="flex h-7 items-center justify-between gap-3 text-12">
                {label}
                <Kbd keys={keys.replace("Mod+", "Meta ").replace("Alt+", "Alt ")} />
              </div>
            ))}
          </div>
        ))}
      </div>
    </Dialog>
  );
}
