// Layout runs in this web worker, so that 10,000 envelopes do not block the UI.
import { createDrawer, type DrawRequest } from "./drawer.ts";

const draw = createDrawer();

self.addEventListener("message", ({ data }: MessageEvent<DrawRequest>) => {
  self.postMessage(draw(data));
});
self.postMessage("ready");
