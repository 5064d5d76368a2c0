import { type ReactNode, useMemo, useState } from "react";
import { cx } from "@/lib/cx.ts";
import { Card } from "@/ui/card.tsx";
import { type ChoreographyView, orphansOf, type SubjectPath } from "../choreography.ts";
import { type Pointed, pathMarks } from "../path/path-marks.ts";
import { tracePath, withPath } from "../path/trace-path.ts";
import { linksInFocus, sceneOf } from "../scene/map-scene.ts";
import { knownFocus, useMapUrl } from "../use-map-url.ts";
import { countFindings, FindingsCard } from "./findings-card.tsx";
import { LinksTable } from "./links-table.tsx";
import { MapDrawing } from "./map-drawing.tsx";
import { MapLegend } from "./map-legend.tsx";
import { MapNodeCard } from "./map-node-card.tsx";
import { PathCard } from "./path-card.tsx";

/** The map or its table, with the panels that the URL asks for. */
export function MapContent({
  data,
  path,
  panel,
}: {
  readonly data: ChoreographyView;
  readonly path: SubjectPath | undefined;
  /** A further card beside the map. */
  readonly panel?: ReactNode;
}) {
  const url = useMapUrl();
  const [pointed, setPointed] = useState<Pointed>();
  const { graph, focus, scene, traced, marks } = useMemo(() => {
    const traced = path && tracePath(data, path);
    const graph = traced ? withPath(data, traced) : data;
    const focus = knownFocus(graph, url.focus);
    const isWhole = focus.type === undefined && focus.project === undefined;
    const marks = isWhole ? path && traced && pathMarks(path, traced) : undefined;
    return {
      graph,
      focus,
      traced,
      marks,
      // On a path, selecting a node only opens its panel.
      scene: marks ? sceneOf(graph, {}, new Set(marks.nodes.keys())) : sceneOf(graph, focus),
    };
  }, [data, path, url.focus]);
  const selected = graph.nodes.find(({ id }) => id === focus.at);
  const select = (at: string | undefined): void => url.look({ project: focus.project, at });
  const hasFindings = url.showsFindings && countFindings(data) > 0;
  const hasPanel = selected !== undefined || hasFindings || Boolean(panel);
  const isMap = url.view === "map";
  return (
    <div
      className={cx(
        "grid min-h-0 flex-1 grid-cols-1 gap-3.5",
        hasPanel && "drawer:grid-cols-[minmax(0,1fr)_320px]",
      )}
    >
      <div className="flex min-h-0 flex-col gap-3.5">
        {(isMap || !marks) && (
          <Card
            label={isMap ? "Map" : "Event flows"}
            className="flex min-h-120 flex-1 flex-col overflow-hidden drawer:min-h-0"
          >
            {isMap ? (
              <MapDrawing
                orphans={orphansOf(graph)}
                legend={<MapLegend graph={graph} scene={scene} marks={marks} onFocus={url.look} />}
                scene={scene}
                focus={focus}
                onFocus={url.look}
                marks={marks}
                pathKey={marks && JSON.stringify([url.subject, url.machineId])}
                pointed={marks && pointed}
                onPoint={setPointed}
              />
            ) : (
              <LinksTable data={{ ...data, links: linksInFocus(data, focus) }} />
            )}
          </Card>
        )}
        {marks && path && traced && (
          <PathCard
            key={path.subject}
            chosen={{ subject: url.subject ?? path.subject, machineId: url.machineId }}
            path={path}
            traced={traced}
            isStrip={isMap}
            pointed={pointed}
            onPoint={setPointed}
            onSelect={select}
          />
        )}
      </div>
      {hasPanel && (
        <div className="flex min-h-0 flex-col gap-3.5 overflow-y-auto">
          {hasFindings && (
            <FindingsCard data={data} onSelect={select} onClose={url.toggleFindings} />
          )}
          {selected && (
            <MapNodeCard
              data={data}
              place={selected}
              path={path}
              onClose={() => select(undefined)}
              onSelect={select}
            />
          )}
          {panel}
        </div>
      )}
    </div>
  );
}
