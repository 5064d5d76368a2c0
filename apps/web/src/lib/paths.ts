type Query = Readonly<Record<string, string | number | undefined>>;

/** The console's URLs. Build links only through these functions. */
export const paths = {
  overview: () => "/",
  instances: (query: Query = {}) => withQuery("/instances", query),
  instance: (machineId: string, subject: string, query: Query = {}) =>
    withQuery(`/instances/${segment(machineId)}/${segment(subject)}`, query),
  subject: (subject: string, query: Query = {}) =>
    withQuery(`/subjects/${segment(subject)}`, query),
  machines: (query: Query = {}) => withQuery("/machines", query),
  machine: (machineId: string, query: Query = {}) =>
    withQuery(`/machines/${segment(machineId)}`, query),
  /** The URL of a file download, not of a page. */
  exportDeadLetters: (query: Query) => withQuery("/api/export/dead-letters", query),
  exportInstances: (query: Query) => withQuery("/api/export/instances", query),
  /** The page that compares two instances (each given as `machine/subject`) or two versions of a machine's chart. */
  compare: (query: Query = {}) => withQuery("/compare", query),
  conversations: () => "/conversations",
  conversation: (correlationId: string, query: Query = {}) =>
    withQuery(`/conversations/${segment(correlationId)}`, query),
  choreography: (query: Query = {}) => withQuery("/choreography", query),
  deadLetters: (query: Query = {}) => withQuery("/dead-letters", query),
  deadLetter: (id: string, query: Query = {}) => withQuery(`/dead-letters/${segment(id)}`, query),
  retrying: (query: Query = {}) => withQuery("/retrying", query),
  failedSagas: (query: Query = {}) => withQuery("/failed-sagas", query),
  replayJobs: (query: Query = {}) => withQuery("/replay-jobs", query),
  replayJob: (id: string, query: Query = {}) => withQuery(`/replay-jobs/${segment(id)}`, query),
  asyncapi: () => "/asyncapi",
  asyncapiOf: (machineId: string) => `/asyncapi/${segment(machineId)}`,
  pipes: (query: Query = {}) => withQuery("/pipes", query),
  /**
   * The page of an AsyncAPI document. Documents of systems and imported services are under `/asyncapi/-/`, which cannot
   * collide with a machine because `-` is not a valid machine name.
   */
  asyncapiDocument: (kind: "machine" | "system" | "import", name: string, query: Query = {}) =>
    withQuery(
      kind === "machine" ? `/asyncapi/${segment(name)}` : `/asyncapi/-/${kind}/${segment(name)}`,
      query,
    ),
  eventType: (type: string, query: Query = {}) =>
    withQuery(`/asyncapi/-/type/${segment(type)}`, query),
  /** The page that shows a document in the official AsyncAPI viewer. */
  asyncapiViewer: (kind: "machine" | "system" | "import", name: string, query: Query = {}) =>
    withQuery(`/asyncapi/-/viewer/${kind}/${segment(name)}`, query),
  /** The content of the viewer's iframe. */
  asyncapiFrame: (kind: "machine" | "system" | "import", name: string, query: Query = {}) =>
    withQuery(`/asyncapi-viewer/${kind}/${segment(name)}`, query),
  /** A documentation page. `page` is the path of a file in `docs/`, without its extension. */
  docs: (page = "README") => `/docs/${page}`,
  audit: (query: Query = {}) => withQuery("/audit", query),
  alerts: () => "/alerts",
  settings: () => "/settings",
  alertChannels: () => "/settings/channels",
  erasure: (id: string) => `/settings/erasure?id=${encodeURIComponent(id)}`,
  retention: () => "/settings/retention",
  redaction: () => "/settings/redaction",
  sealKeys: () => "/settings/keys",
  search: (text: string) => withQuery("/search", { q: text }),
  account: () => "/settings/account",
  users: () => "/settings/users",
  roles: () => "/settings/roles",
  tokens: () => "/settings/tokens",
} as const;

/** `.` or `..` with any number of tildes after it. */
const DOT_SEGMENT = /^\.{1,2}~*$/;

/** Decode a URL path segment, or return it unchanged if its encoding is invalid. */
export function decodeSegment(encoded: string): string {
  try {
    const text = decodeURIComponent(encoded);
    return DOT_SEGMENT.test(text) ? text.replace(/~$/, "") : text;
  } catch {
    return encoded;
  }
}

/**
 * Encode text as one path segment. `.` and `..` get a trailing `~`, because browsers treat them as relative segments
 * even when they are percent-encoded.
 */
function segment(text: string): string {
  return DOT_SEGMENT.test(text) ? `${text}~` : encodeURIComponent(text);
}

function withQuery(path: string, query: Query): string {
  const params = new URLSearchParams();
  for (const [name, value] of Object.entries(query)) {
    if (value !== undefined && value !== "") params.set(name, String(value));
  }
  return params.size === 0 ? path : `${path}?${params}`;
}
