import { MASK } from "../../kernel/redaction/mask.ts";
import { fieldAddressesOf, fieldKeyOf, fieldValuesOf } from "../../projects/searchable-fields.ts";
import { equalsValue, mayBeName } from "../../projects/value-comparison.ts";
import { type ErasureTarget, erasureRefused } from "./erasure.ts";

/**
 * What the fields of an instance or a message say about its owner. Only `own` is proof: with `severalValues`, a field
 * has the customer's value and another, as a batch does.
 */
export type Evidence = "own" | "severalValues" | "similarValue" | "otherValue" | "otherAddress";

/**
 * Create the function that judges the contexts of one instance or message. It returns undefined if they lack the fields.
 *
 * @param addressFields - the fields in which the target's address counts
 * @param isNameShared - whether a namesake has the target's value too, which then proves nothing
 */
export function createEvidenceReader(
  { field, value = "", address = "" }: ErasureTarget,
  addressFields: readonly string[],
  isNameShared = false,
): (contexts: readonly unknown[]) => Evidence | undefined {
  const isEqual = equalsValue(value, field);
  const key = fieldKeyOf(value);
  return (contexts) => {
    const values = contexts
      .flatMap((context) => (field === undefined ? [] : fieldValuesOf(field, context, context)))
      .filter((one) => one.trim() !== "" && !one.includes(MASK) && !(isNameShared && isEqual(one)));
    const addresses = addressFields.map((name) =>
      contexts.flatMap((context) => fieldAddressesOf(name, context)),
    );
    const matches = [
      values.map(isEqual),
      ...addresses.map((all) => all.map((one) => one === address)),
    ].filter((each) => each.includes(true));
    if (matches.length > 0)
      return matches.some((each) => !each.includes(false)) ? "own" : "severalValues";
    if (values.some((one) => fieldKeyOf(one) === key)) return "similarValue";
    if (values.length > 0) return "otherValue";
    return addresses.flat().length > 0 ? "otherAddress" : undefined;
  };
}

/** Whether the target's value may be a name, which several customers can have. */
export function isByName({ field, value }: ErasureTarget): boolean {
  return value !== undefined && mayBeName(value, field);
}

/**
 * Whether anything has the target's name with only other e-mail addresses than the target's.
 *
 * @param holders - the contexts of each instance or message that may have the name
 * @throws {OperationRefusedError} if the target has no address, and those with the name disagree in theirs
 */
export function hasNamesake(
  { field, value, address }: ErasureTarget,
  addressFields: readonly string[],
  holders: readonly (readonly unknown[])[],
): boolean {
  const evidenceIn = createEvidenceReader({ field, value }, []);
  const named = holders.filter((contexts) => evidenceIn(contexts) === "own");
  const addressesIn = (fields: readonly string[]): string[][] =>
    named
      .map((contexts) =>
        fields.flatMap((name) => contexts.flatMap((one) => fieldAddressesOf(name, one))),
      )
      .filter((addresses) => addresses.length > 0);
  if (address !== undefined)
    return addressesIn(addressFields).some((all) => !all.includes(address));
  const disagree = ([first = [], ...rest]: string[][]): boolean =>
    rest.length > 0 && !first.some((one) => rest.every((all) => all.includes(one)));
  // Each field counts by itself too, because two customers may have the same seller.
  if ([addressFields, ...addressFields.map((name) => [name])].map(addressesIn).some(disagree)) {
    throw erasureRefused(
      "this name occurs with different e-mail addresses, so it may belong to several customers; give the customer's address too, or an id field instead",
    );
  }
  return false;
}
