import { type Drawing, type DrawingOptions, drawConversation } from "./draw-conversation.ts";
import { type ConversationSource, readEnvelopes } from "./envelope-facts.ts";
import { type Causation, readCausation } from "./read-causation.ts";

export interface DrawRequest {
  readonly id: number;
  /** Sent only when it differs from the previous request's. */
  readonly source?: ConversationSource;
  readonly options: DrawingOptions;
}

export type DrawAnswer =
  | { readonly id: number; readonly drawing: Drawing }
  | { readonly id: number; readonly error: string };

/**
 * Returns a request handler that caches the last conversation's causation, since options such as expanding a stack do
 * not change it.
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
