import { type Drawing, type DrawingOptions, drawConversation } from "./draw-conversation.ts";
import { type ConversationSource, readEnvelopes } from "./envelope-facts.ts";
import { type Causation, readCausation } from "./read-causation.ts";

export interface DrawRequest {
  readonly id: number;
  /** The conversation's data. Sent only if it has changed since the previous request. */
  readonly source?: ConversationSource;
  readonly options: DrawingOptions;
}

export type DrawAnswer =
  | { readonly id: number; readonly drawing: Drawing }
  | { readonly id: number; readonly error: string };

/**
 * Returns a handler for draw requests. The handler caches the last conversation's causation tree, since options such as
 * expanding a stack do not change the tree.
 */
export function createDrawer(): (request: DrawRequest) => DrawAnswer {
  let causation: Causation | undefined;
  return ({ id, source, options }) => {
    try {
      if (source) causation = readCausation(readEnvelopes(source));
      if (!causation) throw new Error("no conversation was given");
      return { id, drawing: drawConversation(causation, options) };
    } catch (error) {
      return { id, error: error instanceof Error ? error.message : String(error) };
    }
  };
}
