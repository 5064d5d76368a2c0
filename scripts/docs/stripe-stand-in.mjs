// A local stand-in for the part of Stripe's API that the recipe uses. As Stripe documents, it stores the first response under its
// idempotency key, even an error, and forgets the key after 24 hours. A list needs no key, and has no delay.
import { once } from "node:events";
import http from "node:http";
import { text } from "node:stream/consumers";

const KEY_LIFETIME_MS = 86_400_000;
const failure = (status, type, more) => ({
  status,
  body: { error: { type, message: type, ...more } },
});

/** `faults` holds the fault of the next new key, by collection. While `isDown`, every connection is dropped. */
export async function startStripe(nowMs) {
  const stored = new Map();
  const books = { payment_intents: [], refunds: [] };
  const standIn = { books, faults: {}, isDown: false, posts: 0 };

  function create(collection, form, fault) {
    if (fault === "500 before") return failure(500, "api_error");
    const object = {
      id: `${collection}_${books[collection].length + 1}`,
      customer: form.get("customer"),
      payment_intent: form.get("payment_intent"),
      metadata: { key: form.get("metadata[key]") },
      status: fault === "processing" ? "processing" : "succeeded",
    };
    books[collection].push(object);
    const isDeclined = form.get("payment_method") === "pm_declined";
    if (isDeclined) object.status = "requires_payment_method";
    if (fault === "500 after") return failure(500, "api_error");
    return isDeclined
      ? failure(402, "card_error", { code: "card_declined" })
      : { status: 200, body: { ...object } };
  }

  function post(collection, key, form) {
    standIn.posts += 1;
    const known = stored.get(key);
    if (known && nowMs() - known.atMs < KEY_LIFETIME_MS) return known;
    const fault = standIn.faults[collection];
    delete standIn.faults[collection];
    standIn.isDown = fault === "outage after" || fault === "outage before";
    if (fault !== "outage before")
      stored.set(key, { ...create(collection, form, fault), atMs: nowMs() });
    return stored.get(key);
  }

  function list(collection, query) {
    const data = books[collection].filter((one) =>
      [...query].every(([name, value]) => one[name] === value),
    );
    return { status: 200, body: { object: "list", data, has_more: false } };
  }

  const server = http.createServer(async (request, response) => {
    const { pathname, searchParams } = new URL(request.url, "http://stripe");
    const collection = pathname.split("/")[2];
    const form = new URLSearchParams(await text(request));
    if (standIn.isDown) return response.destroy();
    const answer =
      request.method === "GET"
        ? list(collection, searchParams)
        : post(collection, request.headers["idempotency-key"], form);
    if (standIn.isDown) return response.destroy();
    response.writeHead(answer.status, { "content-type": "application/json" });
    response.end(JSON.stringify(answer.body));
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  const close = () => server.close().closeAllConnections();
  return Object.assign(standIn, { port: server.address().port, close });
}
