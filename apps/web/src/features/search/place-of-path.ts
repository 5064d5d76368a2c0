import { decodeSegment } from "@/lib/paths.ts";
import type { RouterInputs } from "@/trpc/react.tsx";

/** The instance, conversation or dead letter shown at a path; undefined for other pages. */
export function placeOfPath(pathname: string): PlaceKey | undefined {
  const [, area, ...segments] = pathname.split("/").map(decodeSegment);
  const [first, second, ...rest] = segments;
  if (!first || rest.length > 0) return undefined;
  if (area === "instances") {
    return second ? { kind: "instance", place: `${first}/${second}` } : undefined;
  }
  if (second !== undefined) return undefined;
  if (area === "conversations") return { kind: "conversation", place: first };
  return area === "dead-letters" ? { kind: "letter", place: first } : undefined;
}

/** Identifies an instance, conversation or dead letter that can be pinned or listed as recent. */
export type PlaceKey = RouterInputs["places"]["visit"];
