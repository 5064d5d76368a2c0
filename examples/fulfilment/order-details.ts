/** The currencies that the shop accepts. */
export const CURRENCIES = ["EUR", "GBP", "USD"] as const;

/** A person reviews orders from this total on, in cents. */
export const REVIEW_FROM_TOTAL = 50_000;

/** The fields by which every machine is searched, so that a name or an address finds all of a customer's orders. */
export const CUSTOMER_FIELDS = ["customer", "email"] as const;

/**
 * An order, as carried by every event about a new order. Amounts are in the currency's smallest unit (cents). It is a
 * type alias, not an interface, so that TypeScript accepts it as JSON.
 */
export type OrderDetails = {
  readonly customer: string;
  readonly email: string;
  readonly card: { readonly number: string; readonly expiry: string };
  readonly address: Address;
  readonly lines: readonly OrderLine[];
  readonly total: number;
  readonly currency: (typeof CURRENCIES)[number];
};

export type Address = {
  readonly street: string;
  readonly postcode: string;
  readonly city: string;
  readonly country: string;
};

export type OrderLine = {
  readonly sku: string;
  readonly quantity: number;
  readonly price: number;
};

/** The order is invalid. The message names the field, and never quotes a value that might be secret. */
export class InvalidOrderError extends Error {
  override readonly name = "InvalidOrderError";
}

/**
 * Validate and extract the order details from an event's data or a machine's context. Other fields are dropped.
 *
 * @throws {InvalidOrderError} if a field is missing, has the wrong type, or has an unsupported value
 */
export function readOrder(source: unknown): OrderDetails {
  const { customer, email, card, address, lines, total, currency } = fieldsOf(source, "order");
  const paidWith = fieldsOf(card, "card");
  const sentTo = fieldsOf(address, "address");
  return {
    customer: requireText(customer, "customer"),
    email: requireText(email, "email"),
    card: {
      number: requireText(paidWith.number, "card.number"),
      expiry: requireText(paidWith.expiry, "card.expiry"),
    },
    address: {
      street: requireText(sentTo.street, "address.street"),
      postcode: requireText(sentTo.postcode, "address.postcode"),
      city: requireText(sentTo.city, "address.city"),
      country: requireText(sentTo.country, "address.country"),
    },
    lines: linesOf(lines),
    total: requireAmount(total, "total"),
    currency: currencyOf(currency),
  };
}

function linesOf(lines: unknown): readonly OrderLine[] {
  if (!Array.isArray(lines) || lines.length === 0) {
    throw new InvalidOrderError("lines must be a list with at least one line");
  }
  return lines.map((line: unknown, index) => {
    const { sku, quantity, price } = fieldsOf(line, `lines[${index}]`);
    return {
      sku: requireText(sku, `lines[${index}].sku`),
      quantity: requireAmount(quantity, `lines[${index}].quantity`),
      price: requireAmount(price, `lines[${index}].price`),
    };
  });
}

function fieldsOf(value: unknown, field: string): Readonly<Record<string, unknown>> {
  if (typeof value !== "object" || value === null || Array.isArray(value)) {
    throw new InvalidOrderError(`${field} must be an object`);
  }
  return { ...value };
}

function requireText(value: unknown, field: string): string {
  if (typeof value !== "string" || value === "") {
    throw new InvalidOrderError(`${field} must be a text that is not empty`);
  }
  return value;
}

function requireAmount(value: unknown, field: string): number {
  if (typeof value !== "number" || !Number.isInteger(value) || value < 1) {
    throw new InvalidOrderError(`${field} must be a whole number of at least 1`);
  }
  return value;
}

function currencyOf(value: unknown): OrderDetails["currency"] {
  const known = CURRENCIES.find((currency) => currency === value);
  if (known === undefined) {
    throw new InvalidOrderError(
      `currency '${String(value)}' is not one of ${CURRENCIES.join(", ")}`,
    );
  }
  return known;
}
