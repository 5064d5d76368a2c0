import { loadExtra } from "../../kernel/load-extra.ts";
import { isError } from "../../kernel/realm.ts";
import { type AlertMessage, alertSummaryLine, type EmailChannel } from "../alert-channel.ts";
import { addressesOf } from "./guarded-lookup.ts";

const TIMEOUT_MS = 10_000;

/**
 * Send an email through the channel's SMTP server.
 *
 * @throws {MissingExtraError} if nodemailer is not installed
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
  const transport = createTransport({
    host: address?.address,
    port: channel.port,
    secure: security === "tls",
    requireTLS: security === "starttls",
    ignoreTLS: security === "none",
    tls: { servername: channel.host },
    ...(user === undefined ? {} : { auth: { user, pass: password ?? "" } }),
    connectionTimeout: TIMEOUT_MS,
    greetingTimeout: TIMEOUT_MS,
    socketTimeout: TIMEOUT_MS,
    disableFileAccess: true,
    disableUrlAccess: true,
  });
  try {
    await transport.sendMail({
      from: channel.from,
      to: [...channel.to],
      subject: `Sagascope ${alertSummaryLine(message)}`,
      text: emailBody(message),
      messageId: `<${noticeId}@sagascope>`,
    });
  } catch (error) {
    const code = isError(error) && "code" in error ? String(error.code) : "error";
    throw new Error(`the email was not sent through '${channel.host}': ${code}`);
  } finally {
    transport.close();
  }
}

function emailBody({ summary, rule, raisedAt, recoveredAt }: AlertMessage): string {
  return [
    summary,
    "",
    `Rule: ${rule}`,
    `Raised: ${raisedAt}`,
    ...(recoveredAt === undefined ? [] : [`Recovered: ${recoveredAt}`]),
  ].join("\n");
}
