import { acceptedBody, callWorld, type OutsideCall } from "./call-world.ts";

/** Send a customer a templated email. */
export async function sendMail(
  call: OutsideCall,
  mail: { readonly to: string; readonly template: string },
): Promise<void> {
  acceptedBody(await callWorld("mail/messages", call, mail));
}
