import type { ELK, ElkNode } from "elkjs/lib/elk-api.js";

export type RunElk = (graph: ElkNode) => Promise<ElkNode>;

let engine: Promise<ELK> | undefined;

/**
 * Runs ELK in a web worker, so that a large chart never blocks the UI. Falls back to the current thread outside the
 * browser or if the worker cannot start. Loaded on first use, since only pages with a chart need its 1.5 MB.
 */
export const runElk: RunElk = async (graph) => {
  engine ??= loadEngine();
  return (await engine).layout(graph);
};

/** Start loading ELK while the page is still fetching its chart. Loading takes longer than most layouts. */
export function prepareElk(): void {
  engine ??= loadEngine();
}

async function loadEngine(): Promise<ELK> {
  if (typeof window === "undefined" || typeof Worker === "undefined") return loadInThread();
  try {
    return await loadInWorker();
  } catch {
    return loadInThread();
  }
}

async function loadInThread(): Promise<ELK> {
  const { default: Elk } = await import("elkjs/lib/elk.bundled.js");
  return new Elk();
}

async function loadInWorker(): Promise<ELK> {
  const { default: Elk } = await import("elkjs/lib/elk-api.js");
  const worker = new Worker(new URL("./elk-worker.ts", import.meta.url), { type: "module" });
  await new Promise<void>((resolve, reject) => {
    worker.addEventListener("message", () => resolve(), { once: true });
    worker.addEventListener("error", reject, { once: true });
  });
  return new Elk({ workerFactory: () => worker });
}
