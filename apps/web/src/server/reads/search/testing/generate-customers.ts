// Generates a shop's customers and their orders, and records whose each order is.
import fc from "fast-check";

/** Each pair of neighbours has the same letters, or one begins with or ends in the other. */
const NAMES = [
  "Anna Berg",
  "Ann Aberg",
  "Anna Berger",
  "Jo Anna Berg",
  "Zoë Kovač",
  "Zoe Kovac",
  "Li Wu",
] as const;

/** Where an order runs. `desk` is an observer, and `kiosk` declares no field. */
export const PLACES = ["order", "saga", "rental", "desk", "kiosk"] as const;

export interface Customer {
  readonly name: string;
  readonly email: string;
  readonly street: string;
}

export interface Order {
  readonly subject: string;
  readonly place: (typeof PLACES)[number];
  readonly customer: Customer;
}

/** No word of an address is in a name or a subject, so a part of one has no other reason to match. */
function customerOf(name: string, at: number): Customer {
  const word = `zq${"x".repeat(at)}vo`;
  return { name, email: `${word}.mail@hidden.test`, street: `${71 + at} Z${word} Lane` };
}

export const CUSTOMERS: readonly Customer[] = NAMES.map(customerOf);

/** The subjects have no digits, so that a house number finds none. */
export function generateOrders(count: number): Order[] {
  const drawn = fc.record({
    place: fc.constantFrom(...PLACES),
    customer: fc.constantFrom(...CUSTOMERS),
  });
  const lettersOf = (at: number): string =>
    String(at).replace(/\d/g, (one) => "cdfgjkprst"[+one] ?? "");
  return fc
    .sample(drawn, count)
    .map((order, at) => ({ ...order, subject: `purchase-${lettersOf(at)}` }));
}

/** What an order stores. A rental has the name and the address in one field. */
export function dataOf({
  place,
  customer: { name, email, street },
}: Order): Record<string, string> {
  return place === "rental"
    ? { contact: `${name} <${email}>`, note: `ring at ${street}` }
    : { customer: name, email, recipient: email, street };
}
