import { defineProject } from "sagascope";

const { AMQP_URL = "amqp://127.0.0.1", BILLING_QUEUE = "billing" } = process.env;

export default defineProject({
  name: "ops",
  deadLetterSources: [
    {
      name: "billing",
      url: AMQP_URL,
      queue: `${BILLING_QUEUE}.dlq`,
      copy: false, // remove the messages that are imported
      subjectFrom: "/orderId",
      subjectPrefix: "order-",
      allowedDestinations: [BILLING_QUEUE],
    },
  ],
});
