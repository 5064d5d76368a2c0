import { once } from "node:events";
import { connect, isIP } from "node:net";
import { loadExtra } from "../../kernel/load-extra.ts";
import { isError } from "../../kernel/realm.ts";
import { withinTime } from "../../kernel/within-time.ts";
import type { AlertMessage, EmailChannel } from "../alert-channel.ts";
import { NoticeRejectedError } from "./errors.ts";
import { addressesOf } from "./guarded-lookup.ts";
import { fieldLines, headlineOf, incidentFields, oneLine } from "./message-text.ts";

/** The longest silence of the server. */
const TIMEOUT_MS = 10_000;
/** The limit for the whole conversation, which a server that trickles its replies would otherwise never reach. */
const TOTAL_MS = 30_000;

/**
 * Send an email through the channel's SMTP server.
 *
 * @throws {MissingExtraError} if nodemailer is not installed
 * @throws {NoticeRejectedError} if the server refuses a recipient. Another attempt would repeat the message for the others.
 * @throws {Error} with only the host and error code, never the server's reply or the password
 */
export async function sendEmail(
  channel: EmailChannel,
  message: AlertMessage,
  noticeId: string,
  allowedHosts: ReadonlySet<string>,
): Promise<void> {
  const { createTransport } = await loadExtra("nodemailer", () => import("nodemailer"));
  const [address] = await addressesOf(channel.host, allowedHosts);
  const { user, password, security } = channel;
  // The socket is opened here because closing a transport does not end a conversation that is in progress.
  const connection = connect({ host: address?.address, port: channel.port });
  connection.on("error", () => undefined); // reported by the calls below
  const transport = createTransport({
    connection,
    host: address?.address,
    port: channel.port,
    secure: security === "tls",
    requireTLS: security === "starttls",
    ignoreTLS: security === "none",
    // TLS forbids an IP address as the server name. Without a name, the certificate is checked against `host`.
    tls: isIP(channel.host.replace(/^\[|\]$/g, "")) === 0 ? { servername: channel.host } : {},
    ...(user === undefined ? {} : { auth: { user, pass: password ?? "" } }),
    connectionTimeout: TIMEOUT_MS,
    greetingTimeout: TIMEOUT_MS,
    socketTimeout: TIMEOUT_MS,
    disableFileAccess: true,
    disableUrlAccess: true,
  });
  let rejected: readonly unknown[];
  try {
    await withinTime({ timeoutMs: TIMEOUT_MS }, () => once(connection, "connect"));
    ({ rejected } = await withinTime({ timeoutMs: TOTAL_MS }, () =>
      transport.sendMail({
        from: channel.from,
        to: [...channel.to],
        subject: `Sagascope ${headlineOf(message)}`,
        text: emailBody(message),
        messageId: `<${noticeId}@sagascope>`,
      }),
    ));
  } catch (error) {
    rejected = rejectedForGood(error);
    if (rejected.length === 0)
      throw new Error(`the email was not sent through '${channel.host}': ${codeOf(error)}`);
  } finally {
    transport.close();
    connection.destroy();
  }
  if (rejected.length > 0)
    throw new NoticeRejectedError(
      `'${channel.host}' rejected the recipient ${rejected.join(", ")}`,
    );
}

/** The recipients, if the server has refused them all with a permanent status. */
function rejectedForGood(error: unknown): readonly unknown[] {
  const { rejected, responseCode = 0 } = error as { rejected?: unknown[]; responseCode?: number };
  return (responseCode >= 500 && rejected) || [];
}

function codeOf(error: unknown): string {
  if (error instanceof DOMException && error.name === "TimeoutError") return "ETIMEDOUT";
  return isError(error) && "code" in error ? String(error.code) : "error";
}

function emailBody(message: AlertMessage): string {
  const fields = {
    ...incidentFields(message),
    Console: message.url,
    Deployment: message.deployment,
    Rule: message.rule,
    Raised: message.raisedAt,
    [message.reason ? "Ended with its rule" : "Recovered"]: message.recoveredAt,
  };
  return [oneLine(message.summary), "", ...fieldLines(fields)].join("\n");
}
