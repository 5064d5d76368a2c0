/**
 * `OPTIONS /api/events/{topic}`: the CloudEvents webhook validation handshake. Every origin is allowed, because each
 * event request still needs a token. The response does not reveal whether the topic exists, and the console never calls
 * a callback URL that the sender supplies.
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
