/** The conversation-graph feature's exports for the rest of the console. */
export { ConversationGraph } from "./view/conversation-graph.tsx";
