/**
 * The inbox scope of one sender, machine and instance: `principal/machine/instance`, with each part escaped so that
 * different triples never collide. Always build scopes with this function, because formatting the same scope in two
 * ways would let a duplicate through.
 */
export function inboxScope(principal: string, machineId: string, instanceKey: string): string {
  return [principal, machineId, instanceKey].map(escapePart).join("/");
}

/** The scope for the replays of a scope's reported events. An escaped principal never contains `%:`. */
export function replayScope(scope: string): string {
  return `replay%:${scope}`;
}

function escapePart(part: string): string {
  return part.replaceAll("%", "%25").replaceAll("/", "%2F");
}
