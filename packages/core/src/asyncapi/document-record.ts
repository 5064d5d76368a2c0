import { createHash } from "node:crypto";
import { canonicalJson } from "../kernel/canonical-json.ts";
import type { JsonObject } from "../kernel/json.ts";
import { withoutBrokerHosts } from "./generated-servers.ts";
import { type Outline, outlineOf } from "./outline.ts";

/** What a document describes. */
export type DocumentKind = "machine" | "system" | "import";

/** A message type that is sent or received on a topic. */
export interface Passage {
  readonly topic: string;
  readonly type: string;
  readonly direction: "receives" | "sends";
}

/** A document as it is stored. */
export interface DocumentRecord {
  readonly kind: DocumentKind;
  readonly name: string;
  readonly chartId: number | undefined;
  readonly version: string;
  readonly contentHash: string;
  readonly document: JsonObject;
  readonly passages: readonly Passage[];
}

/**
 * Build a document's stored record. Equal documents of one chart version have the same `contentHash`, and so share a
 * row.
 */
export function documentRecord(
  kind: DocumentKind,
  name: string,
  document: JsonObject,
  chartId?: number,
): DocumentRecord {
  const outline = outlineOf(document);
  const hashed = kind === "import" ? document : withoutBrokerHosts(document);
  const text = canonicalJson({ chartId: chartId ?? null, document: hashed });
  return {
    kind,
    name,
    chartId,
    version: outline.version,
    contentHash: createHash("sha256").update(text).digest("hex"),
    document,
    passages: passagesOf(outline),
  };
}

export function passagesOf({ messages }: Outline): Passage[] {
  return messages.flatMap(({ topic, type, direction }) =>
    topic === null ? [] : [{ topic, type, direction }],
  );
}
