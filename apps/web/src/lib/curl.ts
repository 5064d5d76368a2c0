type Headers = Readonly<Record<string, string>>;

/**
 * A `ce-id` header that the shell expands, so that each run of the command sends a new event. An event with a known id
 * would be dropped as a duplicate.
 */
const NEW_ID = '-H "ce-id: $(date +%s)-$$-$RANDOM"';

/** Quote text as one POSIX shell word, with no expansion. */
function quoted(text: string): string {
  return `'${text.replaceAll("'", `'\\''`)}'`;
}

function post(url: string, headers: Headers, body: unknown, more: readonly string[] = []): string {
  return [
    `curl -i ${quoted(url)}`,
    '-H "authorization: Bearer $TOKEN"',
    ...Object.entries({ "content-type": "application/json", ...headers }).map(
      ([name, value]) => `-H ${quoted(`${name}: ${value}`)}`,
    ),
    ...more,
    `--data-raw ${quoted(JSON.stringify(body ?? {}))}`,
  ].join(" \\\n  ");
}

/** A command that creates an API token in the project's folder and puts it in `$TOKEN`. */
export function tokenCommand(scope: "ingest" | "client"): string {
  return `export TOKEN=$(npx sagascope token create --scope ${scope} | tail -1)`;
}

/** A command that sends a CloudEvent to the HTTP endpoint, in binary mode. `$TOKEN` needs the scope `ingest`. */
export function eventCurl(
  origin: string,
  topic: string,
  { data, id: _id, ...attributes }: Readonly<Record<string, unknown>>,
): string {
  const headers = Object.entries(attributes).map(([name, value]) => [
    `ce-${encodeURIComponent(name)}`,
    String(value).replace(/[^!-~]|["%]/gu, percentEncoded),
  ]);
  const url = `${origin}/api/events/${encodeURIComponent(topic)}`;
  return post(url, Object.fromEntries(headers), data, [NEW_ID]);
}

/** A command that starts an instance through the client API. `$TOKEN` needs the scope `client`. */
export function startCurl(
  origin: string,
  machineId: string,
  subject: string,
  input: unknown,
): string {
  const [machine, instance] = [machineId, subject].map(encodeURIComponent);
  return post(`${origin}/api/v1/machines/${machine}/instances/${instance}/start`, {}, { input });
}

/** Percent-encodes a character. A lone surrogate has no UTF-8 form, so it is replaced with U+FFFD. */
function percentEncoded(character: string): string {
  return encodeURIComponent(character.replace(/\p{Surrogate}/u, "\uFFFD"));
}
