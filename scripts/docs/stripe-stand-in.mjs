// A stand-in for the part of Stripe's API that the payment guide uses. It is the `stripe` package's `fetch`, so nothing connects.
// As Stripe documents, it stores the first response under its idempotency key, even an error, and forgets the key after 24 hours.
// A list has the newest objects first, and no delay. A payment stays `succeeded` when it is refunded or disputed.
import Stripe from "stripe";

export const WEBHOOK_SECRET = "whsec_local";
const KEY_LIFETIME_MS = 86_400_000;

/** The status of a confirmed payment, by its payment method. Any other method does not exist. */
const CONFIRMED = {
  pm_card: "succeeded",
  pm_declined: "requires_payment_method",
  pm_3ds: "requires_action",
  pm_sepa: "processing",
};

const ok = (body) => ({ status: 200, body: structuredClone(body) });
const failure = (status, type, code = type) => ({
  status,
  body: { error: { type, code, message: code } },
});
const invalid = (code) => failure(400, "invalid_request_error", code);

/**
 * - `faults` holds the fault of the next new key, by collection. While `isDown`, every connection is reset.
 * - `failingReads` is the number of GET requests that will get a 500. `reads` counts those requests.
 * - `refundStatus` is the first status of a refund.
 * - `events` holds the webhooks, which the test delivers. `beforeResponse` runs when a POST has taken effect.
 */
export function createStripe(nowMs) {
  const stored = new Map();
  const disputed = new Set();
  const books = { payment_intents: [], refunds: [] };
  const standIn = {
    books,
    events: [],
    faults: {},
    isDown: false,
    refundStatus: "succeeded",
    posts: { payment_intents: 0, refunds: 0 },
    reads: { list: 0, retrieve: 0 },
    failingReads: 0,
    beforeResponse: async () => {},
  };

  function emit(type, object) {
    const id = `evt_${standIn.events.length + 1}`;
    standIn.events.push({ id, object: "event", type, data: { object: structuredClone(object) } });
  }

  /** Give a payment or refund a status. A payment that returns to `requires_payment_method` has been declined. */
  function settle(object, status) {
    object.status = status;
    if (object.object === "refund")
      return emit(status === "failed" ? "refund.failed" : "refund.updated", object);
    const isDeclined = status === "requires_payment_method";
    const redirect_to_url = { url: `https://bank.example/${object.id}` };
    object.last_payment_error = isDeclined ? { type: "card_error" } : null;
    object.next_action =
      status === "requires_action" ? { type: "redirect_to_url", redirect_to_url } : null;
    emit(`payment_intent.${isDeclined ? "payment_failed" : status}`, object);
  }

  function add(collection, form, fields) {
    const metadata = [...form].flatMap(([name, value]) =>
      name.startsWith("metadata[") ? [[name.slice("metadata[".length, -1), value]] : [],
    );
    const object = {
      id: `${collection}_${books[collection].length + 1}`,
      object: collection.slice(0, -1),
      created: Math.floor(nowMs() / 1_000),
      metadata: Object.fromEntries(metadata),
      ...fields,
    };
    books[collection].push(object);
    return object;
  }

  function createPayment(form, fault) {
    const status = CONFIRMED[form.get("payment_method")];
    if (status === undefined) return invalid("resource_missing");
    const payment = add("payment_intents", form, {
      customer: form.get("customer"),
      amount: Number(form.get("amount")),
      status: "requires_payment_method",
      last_payment_error: null,
      next_action: null,
    });
    if (form.get("confirm") === "true" && fault !== "500 unconfirmed") settle(payment, status);
    return payment.last_payment_error ? failure(402, "card_error", "card_declined") : ok(payment);
  }

  function createRefund(form) {
    const payment_intent = form.get("payment_intent");
    if (findPayment(payment_intent)?.status !== "succeeded")
      return invalid("payment_intent_unexpected_state");
    if (disputed.has(payment_intent)) return invalid("charge_disputed");
    const amount = books.refunds
      .filter((one) => one.payment_intent === payment_intent)
      .filter(({ status }) => status !== "failed" && status !== "canceled")
      .reduce((left, one) => left - one.amount, findPayment(payment_intent).amount);
    if (amount === 0) return invalid("charge_already_refunded");
    return ok(addRefund(form, { payment_intent, amount }, standIn.refundStatus));
  }

  function addRefund(form, fields, status) {
    const refund = add("refunds", form, fields);
    settle(refund, status);
    return refund;
  }

  function retrieve(id, query) {
    const payment = findPayment(id);
    if (!payment) return failure(404, "invalid_request_error", "resource_missing");
    const charge = { id: `charge_of_${id}`, disputed: disputed.has(id) };
    const isExpanded = query.get("expand[0]") === "latest_charge";
    return ok({ ...payment, latest_charge: isExpanded ? charge : charge.id });
  }

  function read(collection, id, query) {
    standIn.reads[id ? "retrieve" : "list"] += 1;
    if (standIn.failingReads === 0) return id ? retrieve(id, query) : list(collection, query);
    standIn.failingReads -= 1;
    return failure(500, "api_error");
  }

  const findPayment = (id) => books.payment_intents.find((one) => one.id === id);

  function cancel(id) {
    const payment = findPayment(id);
    if (!payment.status.startsWith("requires_")) return invalid("payment_intent_unexpected_state");
    settle(payment, "canceled");
    return ok(payment);
  }

  function create(collection, form, fault) {
    if (fault === "500 before") return failure(500, "api_error");
    const answer = collection === "refunds" ? createRefund(form) : createPayment(form, fault);
    return fault?.startsWith("500") ? failure(500, "api_error") : answer;
  }

  async function post(collection, key, form) {
    standIn.posts[collection] += 1;
    const known = stored.get(key);
    if (known && nowMs() - known.atMs < KEY_LIFETIME_MS) return known;
    const fault = standIn.faults[collection];
    delete standIn.faults[collection];
    standIn.isDown = fault === "outage after" || fault === "outage before";
    if (fault === "503 before" || fault === "outage before") return failure(503, "api_error");
    stored.set(key, { ...create(collection, form, fault), atMs: nowMs() });
    await standIn.beforeResponse();
    return stored.get(key);
  }

  function list(collection, query) {
    const matches = (one) =>
      one.created >= Number(query.get("created[gte]") ?? 0) &&
      ["customer", "payment_intent"].every(
        (name) => !query.has(name) || one[name] === query.get(name),
      );
    const all = books[collection].filter(matches).reverse();
    const from = all.findIndex(({ id }) => id === query.get("starting_after")) + 1;
    const to = from + Number(query.get("limit") ?? 10);
    return ok({ object: "list", data: all.slice(from, to), has_more: to < all.length });
  }

  function answer(url, { method, headers, body }) {
    const { pathname, searchParams } = new URL(url);
    const [, , collection, id, verb] = pathname.split("/");
    if (method === "GET") return read(collection, id, searchParams);
    if (verb === "cancel") return cancel(id);
    return post(collection, new Headers(headers).get("idempotency-key"), new URLSearchParams(body));
  }

  async function respond(url, request) {
    const response = standIn.isDown ? undefined : await answer(url, request);
    if (standIn.isDown) throw Object.assign(new Error("socket hang up"), { code: "ECONNRESET" });
    return Response.json(response.body, { status: response.status });
  }

  const client = new Stripe("sk_test_local", {
    host: "127.0.0.1",
    httpClient: Stripe.createFetchHttpClient(respond),
    maxNetworkRetries: 0,
    telemetry: false,
  });
  client.getInitialNetworkRetryDelay = () => 0; // the SDK resends once after a closed connection

  return Object.assign(standIn, {
    client,
    settle,
    dispute({ id }) {
      disputed.add(id);
      emit("charge.dispute.created", { id: `dispute_of_${id}`, payment_intent: id, metadata: {} });
    },
    /** Refund in Stripe's dashboard, which sets no metadata. */
    refundByHand: ({ id }, amount, status = "succeeded") =>
      addRefund([], { payment_intent: id, amount }, status),
    /** The request with which Stripe delivers an event. */
    requestOf(event, secret = WEBHOOK_SECRET) {
      const payload = JSON.stringify(event, null, 2);
      const signature = client.webhooks.generateTestHeaderString({ payload, secret });
      const headers = { "stripe-signature": signature };
      return new Request("http://127.0.0.1/webhook", { method: "POST", headers, body: payload });
    },
  });
}
