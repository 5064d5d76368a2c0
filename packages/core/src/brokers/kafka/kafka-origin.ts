import type { RawMessage } from "../../envelope/messages/raw-message.ts";
import type { DeadLetterQueue } from "../dead-letter-queue.ts";
import { isAddressMissing } from "../errors.ts";
import type { KafkaConnection } from "./kafka-connection.ts";
import { kafkaFailure } from "./kafka-failure.ts";
import { findRecordedFailure, SPRING_RETRY } from "./kafka-failure-headers.ts";

/** Determine a record's origin when it is replayed, because the one stored at its import may come from forwarded headers. */
export function kafkaOrigins(
  kafka: Pick<KafkaConnection, "partitionsOf">,
  topic: string,
): Required<Pick<DeadLetterQueue, "findOrigin" | "doubtsOrigin">> {
  /**
   * Spring's retry topics keep an origin that a record already has, even a forwarded one. Only the default name of the
   * dead-letter topic, `<topic>-dlt`, then reveals that the record failed in another topic.
   */
  const isForwarded = async ({ rawHeaders }: RawMessage, origin: string): Promise<boolean> => {
    const named = /^(.+)-dlt$/.exec(topic)?.[1];
    if (named === undefined || named === origin) return false;
    if (findRecordedFailure(rawHeaders)?.format !== SPRING_RETRY) return false;
    try {
      return (await kafka.partitionsOf(named)) > 0;
    } catch (error) {
      if (isAddressMissing(error)) return false;
      throw error;
    }
  };
  return {
    doubtsOrigin: async ({ rawHeaders }) => findRecordedFailure(rawHeaders) !== undefined,
    async findOrigin(message) {
      const { origin } = kafkaFailure(message, topic);
      return origin === undefined || (await isForwarded(message, origin)) ? undefined : origin;
    },
  };
}
