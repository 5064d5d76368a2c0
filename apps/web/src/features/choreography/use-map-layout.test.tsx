import { act, cleanup, renderHook } from "@testing-library/react";
import { afterEach, expect, it } from "vitest";
import type { RunElk } from "@/lib/elk/elk-engine.ts";
import { type MapScene, sceneOf } from "./scene/map-scene.ts";
import { SHOP } from "./testing/map-graph.ts";
import { useMapLayout } from "./use-map-layout.ts";

afterEach(cleanup);

/** Renders the hook with layouts that end only when `finish` is called. */
function renderLayout(initialProps: MapScene) {
  const running: (() => void)[] = [];
  const run: RunElk = (graph) => new Promise((resolve) => running.push(() => resolve(graph)));
  const finish = () =>
    act(async () => {
      for (const end of running.splice(0)) end();
    });
  return { ...renderHook((scene) => useMapLayout(scene, run), { initialProps }), running, finish };
}

it.each([{}, { at: "machine:order" }])(
  "shows new counts without a new layout, with the focus %j",
  async (focus) => {
    const { result, rerender, running, finish } = renderLayout(sceneOf(SHOP, focus));
    const nodes = SHOP.nodes.map((node) => ({ ...node, said: 9, openLetters: 1_000 })).reverse();
    const links = SHOP.links.map((link, at) => ({ ...link, count: at, openLetters: at })).reverse();
    const scene = sceneOf({ ...SHOP, nodes, links }, focus);
    rerender(scene);
    await finish();
    expect(result.current).toMatchObject({ kind: "ready", scene });
    expect(running).toEqual([]);
  },
);

it("shows a finished layout although the scene has changed since, and then lays out only the newest scene", async () => {
  const [first, newest] = [sceneOf(SHOP, {}), sceneOf(SHOP, { project: "ordering" })];
  const { result, rerender, finish } = renderLayout(first);
  rerender(sceneOf(SHOP, { at: "machine:order" }));
  rerender(newest);
  await finish();
  expect(result.current).toMatchObject({ scene: first });
  await finish();
  expect(result.current).toMatchObject({ scene: newest });
});
