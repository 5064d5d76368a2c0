// An ordinary RabbitMQ consumer that does not use Sagascope. It rejects orders in Swiss francs, unless it is started with --fixed.
import { connect } from "amqplib";

const { AMQP_URL = "amqp://127.0.0.1", BILLING_QUEUE: queue = "billing" } = process.env;
const isFixed = process.argv.includes("--fixed");

const channel = await (await connect(AMQP_URL)).createChannel();
await channel.assertQueue(`${queue}.dlq`);
await channel.assertQueue(queue, { deadLetterExchange: "", deadLetterRoutingKey: `${queue}.dlq` });

await channel.consume(queue, (message) => {
  if (message === null) return;
  const { orderId, currency } = JSON.parse(message.content.toString());
  const isBillable = currency === "EUR" || isFixed;
  if (isBillable) channel.ack(message);
  else channel.reject(message, false);
  console.log(`${isBillable ? "billed" : "rejected"} order ${orderId}`);
});
console.log(`consuming ${queue}`);

const orders = isFixed ? [] : ["EUR", "CHF", "CHF"];
for (const [index, currency] of orders.entries()) {
  const order = { orderId: 41 + index, currency, total: 1250, cardNumber: "4242424242424242" };
  channel.sendToQueue(queue, Buffer.from(JSON.stringify(order)), {
    contentType: "application/json",
    messageId: `invoice-${order.orderId}`,
    persistent: true,
    headers: { "x-channel": "web" },
  });
}
