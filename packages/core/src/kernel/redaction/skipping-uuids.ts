const UUID = /[0-9a-f]{8}-(?:[0-9a-f]{4}-){3}[0-9a-f]{12}/;
const UUID_MIDDLE = /-[0-9a-f]{4}-[0-9a-f]{4}-/i;

/**
 * A pattern that first matches UUIDs, so that their parts can be skipped. A text without one gets the plain pattern,
 * because trying a UUID at every position of a long hexadecimal text is slow.
 */
export function orUuid(pattern: RegExp): (text: string) => RegExp {
  const either = new RegExp(`${UUID.source}|${pattern.source}`, pattern.flags);
  return (text) => (UUID_MIDDLE.test(text) ? either : pattern);
}
