"use client";

import { useEffect, useRef, useState } from "react";
import type { Drawing, DrawingOptions } from "../layout/draw-conversation.ts";
import type { ConversationSource } from "../layout/envelope-facts.ts";
import { createDrawingEngine, type DrawingEngine } from "./drawing-engine.ts";

/** The latest drawing or error. The previous drawing is kept while the next one is computed. */
export interface DrawingState {
  readonly drawing: Drawing | undefined;
  readonly error: string | undefined;
}

/**
 * Draws a conversation in a web worker, and redraws it when an argument changes.
 *
 * @param options - must be memoised, since every new object causes a redraw
 */
export function useDrawing(source: ConversationSource, options: DrawingOptions): DrawingState {
  const [state, setState] = useState<DrawingState>({ drawing: undefined, error: undefined });
  const engine = useRef<DrawingEngine>(undefined);
  useEffect(() => {
    const made = createDrawingEngine({
      onDrawing: (drawing) => setState({ drawing, error: undefined }),
      onError: (error) => setState((last) => ({ ...last, error })),
    });
    engine.current = made;
    return made.close;
  }, []);
  useEffect(() => engine.current?.ask(source, options), [source, options]);
  return state;
}
