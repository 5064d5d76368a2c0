/** A customer whose values occur nowhere else. They have no digits, which the title of a cause would lose. */
export interface Customer {
  readonly name: string;
  /** Not searchable, so it is found only through the row that holds it. */
  readonly street: string;
  readonly email: string;
  /** Masked, so a dead letter has it only in its sealed copy. */
  readonly password: string;
}

/** Their names differ only by the place of a space, or by an accent. */
export const CUSTOMERS: readonly Customer[] = [
  { name: "Ilse Varnow", word: "Quillon" },
  { name: "Ils Evarnow", word: "Birchen" },
  { name: "Ilse Várnow", word: "Yarrow" },
].map(({ name, word }) => ({
  name,
  street: `${word} Lane`,
  email: `${word}mail@post.test`.toLowerCase(),
  password: `open ${word} sesame`,
}));

export const FIELD = "data.customer";

export function getCustomer(index: number): Customer {
  return CUSTOMERS[index] as Customer;
}

/** What an order says about its customer. `FIELD` finds the name in a saga's input, and in a chart's `data`. */
export function detailsOf({ name, street, email, password }: Customer) {
  return { customer: name, email, street, password, data: { customer: name, email } };
}

export function hasMarker(text: string, customer: Customer): boolean {
  return Object.values(customer).some((marker) =>
    text.toLowerCase().includes(marker.toLowerCase()),
  );
}
