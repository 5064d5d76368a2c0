import type { Envelope } from "../../envelope/envelope.ts";
import type { MachineEvent } from "../machine-events.ts";

/**
 * The envelope extension that addresses an event to an actor inside an instance. Its value is `<to>` or `<to> <from>`,
 * as actor serial numbers.
 */
const ADDRESS = "sagascopeactor";
/** The envelope extension that holds an event's {@link Details} as JSON text. */
const DETAILS = "sagascopeevent";

type Details = Pick<MachineEvent, "revive" | "problem"> & { readonly origin?: number };

/** The envelope extensions of an event that a call sends to an actor. */
export function actorExtensionsOf({
  address,
  revive,
  problem,
  origin,
}: MachineEvent): Record<string, string> {
  if (address === undefined) return {};
  const { to, from } = address;
  const details = JSON.stringify({ revive, problem, origin: origin?.serial } satisfies Details);
  return {
    [ADDRESS]: from === undefined ? `${to}` : `${to} ${from}`,
    ...(details === "{}" ? {} : { [DETAILS]: details }),
  };
}

/**
 * The reverse of {@link actorExtensionsOf}; undefined for an envelope without an address.
 *
 * @throws {SyntaxError} if the details are not JSON
 */
export function readActorExtensions({
  id,
  extensions,
}: Envelope): Omit<MachineEvent, "type"> | undefined {
  const [, to, from] = /^(\d+)(?: (\d+))?$/.exec(String(extensions[ADDRESS])) ?? [];
  if (to === undefined) return undefined;
  const { revive, problem, origin }: Details = JSON.parse(String(extensions[DETAILS] ?? "{}"));
  return {
    address: from === undefined ? { to: Number(to) } : { to: Number(to), from: Number(from) },
    ...(revive === undefined ? {} : { revive }),
    ...(problem === undefined ? {} : { problem }),
    ...(origin === undefined ? {} : { origin: { serial: origin, id } }),
  };
}
