import type { RawMessage } from "../../../envelope/messages/raw-message.ts";
import { valueAt } from "../../../kernel/json-pointer.ts";
import type { Failure } from "../../dead-letter-queue.ts";
import { dotNetError } from "../../dotnet-error.ts";
import { bodyJson } from "../../message-field.ts";
import { textOf, timeOf } from "../../raw-headers.ts";

/** The failure in one of EasyNetQ's error messages. Its body is a report that contains the failed message. */
export function easyNetQFailure({ properties, body }: RawMessage): Failure | undefined {
  if (!/^EasyNetQ\.SystemMessages\.Error[,:]/.test(textOf(properties.type) ?? "")) return undefined;
  const report = bodyJson(body);
  // The application's serializer may write names in camel case.
  const field = (pointer: string) =>
    textOf(
      valueAt(report, pointer) ??
        valueAt(
          report,
          pointer.replace(/\/\w/g, (start) => start.toLowerCase()),
        ),
    );
  const exception = field("/Exception");
  if (exception === undefined) return undefined;
  return {
    origin: field("/Queue"),
    error: dotNetError(exception),
    failedAt: timeOf(field("/DateTime")),
    type: field("/BasicProperties/Type")?.split(/[,:]/)[0],
    messageId: field("/BasicProperties/MessageId"),
    correlationId: field("/BasicProperties/CorrelationId"),
  };
}
