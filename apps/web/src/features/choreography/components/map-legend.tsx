import type { ReactNode } from "react";
import { formatPlural } from "@/lib/format-number.ts";
import { ArrowLine } from "@/ui/arrow-line.tsx";
import { Glyph } from "@/ui/glyph.tsx";
import { NODE_KINDS, type NodeKind } from "../choreography.ts";
import { forwardersOf, type MapGraph } from "../scene/map-scene.ts";
import type { MapProps } from "./flow-elements.ts";

const TRAFFIC = { rest: "recent events", untaken: "no recent events", failed: "failures" } as const;
const PATH = { taken: "taken", expected: "expected", failed: "failed" } as const;
const SAMPLE = [
  { x: 0, y: 5 },
  { x: 26, y: 5 },
] as const;
const ITEM = "inline-flex items-center gap-1.5";

/** Explains the icons and arrows, and reports the failures of the relays and feeds that are not drawn. */
export function MapLegend(
  props: Pick<MapProps, "scene" | "marks" | "onFocus"> & { readonly graph: MapGraph },
) {
  const { graph, scene, marks, onFocus } = props;
  const failing = marks ? [] : forwardersOf(graph).filter(({ openLetters }) => openLetters > 0);
  const kinds = new Set([
    ...(scene.frames.length > 0 ? (["project"] as const) : []),
    ...scene.nodes.map(({ kind }) => kind),
  ]);
  return (
    <Legend kinds={[...kinds]} arrows={marks ? PATH : TRAFFIC}>
      {failing.map(({ id, kind, name, openLetters }) => (
        <li key={id}>
          <button type="button" className="text-red underline" onClick={() => onFocus({ at: id })}>
            {kind} {name}: {formatPlural(openLetters, "dead letter")}
          </button>
        </li>
      ))}
    </Legend>
  );
}

/** `arrows` gives the meaning of each arrow style. `children` are further list items. */
export function Legend(props: {
  readonly kinds: readonly NodeKind[];
  readonly arrows: Readonly<Record<string, string>>;
  readonly children: ReactNode;
}) {
  return (
    <ul
      aria-label="Legend"
      className="flex min-w-0 flex-wrap items-center gap-x-4 gap-y-0.5 px-3.5 py-1.5 text-11 text-ink-2"
    >
      {props.kinds.map((kind) => (
        <li key={kind} className={ITEM}>
          <Glyph name={NODE_KINDS[kind].glyph} size="xs" />
          {NODE_KINDS[kind].words}
        </li>
      ))}
      {Object.entries(props.arrows).map(([style, words]) => (
        <li key={style} className={ITEM}>
          <svg aria-hidden="true" width={26} height={10} className={`arrow a-${style}`}>
            <ArrowLine points={SAMPLE} />
          </svg>
          {words}
        </li>
      ))}
      {props.children}
    </ul>
  );
}
