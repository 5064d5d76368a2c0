/**
 * `OPTIONS /api/events/{topic}`: the CloudEvents webhook validation handshake. Every origin is allowed, because each delivery needs
 * a token. The answer does not reveal whether the topic exists, and a callback URL is never requested.
 */
export function serveHandshake(request: Request, perMinute: number): Response {
  const headers = new Headers({ allow: "OPTIONS, POST" });
  const origin = request.headers.get("webhook-request-origin");
  if (origin) {
    headers.set("webhook-allowed-origin", origin);
    headers.set("webhook-allowed-rate", String(perMinute));
  }
  return new Response(null, { status: 200, headers });
}
