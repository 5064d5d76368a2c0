import { messageOf } from "@/trpc/query-view.tsx";
import type { RouterOutputs } from "@/trpc/react.tsx";
import type { PaletteGroup, PaletteItem } from "@/ui/palette-types.ts";
import { searchHitIcon } from "./palette-groups.ts";
import type { PlaceKey } from "./place-of-path.ts";
import { usePlaces } from "./use-places.ts";

type Place = RouterOutputs["places"]["list"][number];
const PLACE = /^(instance|conversation|letter) (.+)$/s;

/** The user's pinned and recent items. The palette calls this hook while it is open. */
export function usePalettePins() {
  const { places, pin } = usePlaces(true);
  const known = places.data ?? [];
  const pinned = new Set(known.filter((place) => place.pinned).map(idOf));
  const isPinned = ({ id }: { readonly id: string }) =>
    placeOfItem(id) ? pinned.has(id) : undefined;
  const error = places.error ?? pin.error;
  return {
    groups: [
      groupOf(
        "Pinned",
        known.filter((place) => place.pinned),
      ),
      groupOf(
        "Recent",
        known.filter((place) => !place.pinned),
      ),
    ].filter(({ items }) => items.length > 0),
    failed: error ? messageOf(error) : undefined,
    isPinned,
    toggle: ({ id }: { readonly id: string }) => {
      const place = placeOfItem(id);
      if (place) pin.mutate({ ...place, pinned: !pinned.has(id) });
    },
  };
}

/** Parses an item id of the form `<kind> <place>`. Only instances, conversations and dead letters can be pinned. */
function placeOfItem(id: string): PlaceKey | undefined {
  const [, kind, place] = PLACE.exec(id) ?? [];
  return kind && place ? { kind: kind as PlaceKey["kind"], place } : undefined;
}

function idOf({ kind, place }: PlaceKey): string {
  return `${kind} ${place}`;
}

function groupOf(title: string, places: readonly Place[]): PaletteGroup {
  return { title, items: places.map(toItem) };
}

function toItem(place: Place): PaletteItem {
  const { title, subtitle, href } = place;
  return { id: idOf(place), title, subtitle, href, ...searchHitIcon(place) };
}
