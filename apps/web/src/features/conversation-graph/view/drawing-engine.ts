import type { Drawing, DrawingOptions } from "../layout/draw-conversation.ts";
import { createDrawer, type DrawAnswer, type DrawRequest } from "../layout/drawer.ts";
import type { ConversationSource } from "../layout/envelope-facts.ts";

/** Computes one drawing at a time. */
export interface DrawingEngine {
  /** Requests a drawing. While one is being computed, only the latest request is kept. */
  ask(source: ConversationSource, options: DrawingOptions): void;
  close(): void;
}

export interface DrawingListener {
  readonly onDrawing: (drawing: Drawing) => void;
  readonly onError: (reason: string) => void;
}

interface PendingRequest {
  readonly source: ConversationSource;
  readonly options: DrawingOptions;
}

/** Draws in a web worker, or on the main thread if the worker cannot start. */
export function createDrawingEngine(listener: DrawingListener): DrawingEngine {
  let id = 0;
  let pending: PendingRequest | undefined;
  let isBusy = false;
  let isClosed = false;
  let sentSource: ConversationSource | undefined;
  let send: ((request: DrawRequest) => void) | undefined;

  function next() {
    if (isBusy || isClosed || !pending || !send) return;
    const { source, options } = pending;
    pending = undefined;
    isBusy = true;
    const request = { id: ++id, options };
    send(source === sentSource ? request : { ...request, source });
    sentSource = source;
  }

  function handleAnswer(answer: DrawAnswer) {
    isBusy = false;
    if (isClosed) return;
    if ("error" in answer) listener.onError(answer.error);
    else listener.onDrawing(answer.drawing);
    next();
  }

  function drawOnMainThread() {
    const draw = createDrawer();
    sentSource = undefined;
    isBusy = false;
    send = (request) => handleAnswer(draw(request));
    next();
  }

  const worker = startWorker((message) => {
    if (message === "ready") {
      send = (request) => worker?.postMessage(request);
      next();
    } else handleAnswer(message);
  }, drawOnMainThread);
  if (!worker) queueMicrotask(drawOnMainThread);

  return {
    ask(source, options) {
      pending = { source, options };
      next();
    },
    close() {
      isClosed = true;
      worker?.terminate();
    },
  };
}

function startWorker(
  onMessage: (message: DrawAnswer | "ready") => void,
  onFailure: () => void,
): Worker | undefined {
  if (typeof Worker === "undefined") return undefined;
  const worker = new Worker(new URL("../layout/conversation-worker.ts", import.meta.url), {
    type: "module",
  });
  worker.addEventListener("message", ({ data }) => onMessage(data));
  worker.addEventListener("error", onFailure, { once: true }); // the worker failed to load
  return worker;
}
