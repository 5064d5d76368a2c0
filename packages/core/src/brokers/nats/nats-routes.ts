import type { StreamConfig, StreamSource } from "@nats-io/jetstream";
import { matchesSubject } from "./nats-subjects.ts";

/** The settings that decide which messages a stream stores, and where it passes them on. */
export type StreamRouting = Pick<StreamConfig, "name"> &
  Partial<
    Pick<StreamConfig, "subjects" | "subject_transform" | "republish" | "sources" | "mirror">
  >;

/** A stream that stores a message. */
export interface StoredCopy {
  readonly stream: string;
  /** Undefined if it cannot be determined. The stream may then not get the message at all. */
  readonly subject: string | undefined;
}

/** Where a published message goes. */
export interface MessageRoute {
  readonly copies: readonly StoredCopy[];
  /** The subjects on which streams republish it, as far as they can be determined. */
  readonly republished: readonly string[];
}

type Subject = StoredCopy["subject"];
interface Transform {
  readonly src?: string;
  readonly dest?: string;
}

/** Bounds the search if transforms form a cycle that yields a new subject each time. */
const COPIES_MAX = 1_000;
const WILDCARD_TOKEN = /^(?:\$(\d+)|\{\{\s*[wW]ildcard\s*\(\s*(\d+)\s*\)\s*\}\})$/;

/** Follow a message from the stream that captures its subject through sources, mirrors, republishing and transforms. */
export function routeOf(
  streams: readonly StreamRouting[],
  capturing: string,
  published: string,
): MessageRoute {
  const copies = new Map<string, StoredCopy>();
  const republished = new Set<string>();
  const store = (stream: StreamRouting, given: Subject): void => {
    const input = stream.subject_transform;
    const subject = input && mayMatch(input.src, given) ? transformed(input, given) : given;
    const key = `${stream.name} ${subject ?? ""}`;
    if (copies.has(key) || copies.size >= COPIES_MAX) return;
    copies.set(key, { stream: stream.name, subject });
    for (const other of streams)
      for (const source of sourcesOf(other))
        if (source.name === stream.name && !isExternal(source))
          for (const taken of takenBy(source, subject)) store(other, taken);
    const { republish } = stream;
    if (!republish || !mayMatch(republish.src, subject)) return;
    const next = transformed(republish, subject);
    if (next !== undefined) republished.add(next);
    for (const other of streams)
      if (other !== stream && other.subjects?.some((filter) => mayMatch(filter, next)))
        store(other, next);
  };
  store(streams.find(({ name }) => name === capturing) ?? { name: capturing }, published);
  return { copies: [...copies.values()], republished: [...republished] };
}

/** Whether a stream takes messages from another account or domain, whose streams cannot be listed. */
export function hasExternalSource(stream: StreamRouting): boolean {
  return sourcesOf(stream).some(isExternal);
}

/** Whether a filter matches a subject; true if the subject is unknown. An empty filter matches everything. */
export function mayMatch(filter: string | undefined, subject: Subject): boolean {
  return subject === undefined || matchesSubject(filter || ">", subject);
}

function sourcesOf({ sources = [], mirror }: StreamRouting): readonly StreamSource[] {
  return mirror ? [mirror] : sources;
}

function isExternal({ external }: StreamSource): boolean {
  return Boolean(external?.api);
}

/** The subject under which a source takes a message, if it does. Its transforms are filters too. */
function takenBy(source: StreamSource, subject: Subject): readonly Subject[] {
  const transforms: readonly Transform[] = source.subject_transforms?.length
    ? source.subject_transforms
    : [{ src: source.filter_subject }];
  const first = transforms.find(({ src }) => mayMatch(src, subject));
  return first === undefined ? [] : [transformed(first, subject)];
}

/** Apply a transform to a subject that it matches. Of the mapping functions, only `wildcard` is evaluated. */
function transformed({ src, dest }: Transform, subject: Subject): Subject {
  if (!dest || subject === undefined) return subject;
  const [pattern, tokens] = [(src || ">").split("."), subject.split(".")];
  const wildcards = tokens.filter((_, at) => pattern[at] === "*");
  const mapped = dest.split(".").map((token) => {
    if (token === ">") return tokens.slice(pattern.length - 1).join(".");
    const [, short, long] = WILDCARD_TOKEN.exec(token) ?? [];
    if ((short ?? long) !== undefined) return wildcards[Number(short ?? long) - 1];
    return token.includes("{{") ? undefined : token;
  });
  return mapped.includes(undefined) ? undefined : mapped.join(".");
}
