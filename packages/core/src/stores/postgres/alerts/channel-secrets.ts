import type { AlertChannel, ChannelKind } from "../../../alerts/alert-channel.ts";
import { seal, sealedKeyId, unseal } from "../../../kernel/seal/seal.ts";
import type { SealKeyRing } from "../../../kernel/seal/seal-key-ring.ts";
import { SEALED_CHANNELS } from "../sealed-columns.ts";

const { aadOf } = SEALED_CHANNELS;

/** The fields of each channel kind that are never shown again after saving. */
const SECRETS = {
  webhook: ["secret"],
  slack: ["url"],
  email: ["password"],
  pagerduty: ["routingKey"],
} as const satisfies Record<ChannelKind, readonly string[]>;

/** Split a channel into displayable settings and secrets. The secrets are sealed and bound to the channel's id. */
export function sealChannel(
  keys: SealKeyRing,
  id: string,
  channel: AlertChannel,
): { readonly settings: string; readonly sealed: Uint8Array } {
  const secret: readonly string[] = SECRETS[channel.kind];
  const part = (isSecret: boolean) =>
    JSON.stringify(
      Object.fromEntries(
        Object.entries(channel).filter(([name]) => secret.includes(name) === isSecret),
      ),
    );
  return { settings: part(false), sealed: seal(keys, Buffer.from(part(true)), aadOf(id)) };
}

/**
 * Rebuild a channel from its settings and sealed secrets.
 *
 * @returns a `problem` instead of the channel if the key is missing or the secrets were tampered with
 */
export function openChannel(
  keys: SealKeyRing | undefined,
  row: { readonly id: string; readonly settings: unknown; readonly sealed: Uint8Array },
): { readonly channel?: AlertChannel; readonly problem?: string } {
  const sealed = Buffer.from(row.sealed);
  try {
    const keyId = sealedKeyId(sealed);
    if (!keys?.keyIds.includes(keyId)) {
      return {
        problem: `its secrets are sealed with key '${keyId}', which is not in the key ring`,
      };
    }
    const secrets: object = JSON.parse(unseal(keys, sealed, aadOf(row.id)).toString("utf8"));
    return { channel: { ...(row.settings as object), ...secrets } as AlertChannel };
  } catch {
    return { problem: "its secrets cannot be decrypted" };
  }
}
