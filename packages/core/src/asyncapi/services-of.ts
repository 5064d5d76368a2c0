import type { Passage } from "./document-record.ts";

/** The types that an external service publishes on a topic, in the observer shape that the choreography uses. */
export interface DocumentedService {
  readonly name: string;
  readonly topic: string;
  readonly types: readonly string[];
}

/** Extract the published types from imported documents, one entry per service and topic. */
export function servicesOf(
  documents: readonly { readonly name: string; readonly passages: readonly Passage[] }[],
): DocumentedService[] {
  return documents.flatMap(({ name, passages }) => {
    const sent = passages.filter(({ direction }) => direction === "sends");
    return [...new Set(sent.map(({ topic }) => topic))].map((topic) => ({
      name,
      topic,
      types: sent.filter((passage) => passage.topic === topic).map(({ type }) => type),
    }));
  });
}
