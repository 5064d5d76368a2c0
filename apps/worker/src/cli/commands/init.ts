import { defineCommand } from "../command.ts";
import { UsageError } from "../errors.ts";
import { commaList, decimal, flag, text } from "../options.ts";

const LISTEN_S = 60;
const LISTEN_MAX_S = 86_400;

export const init = defineCommand({
  summary:
    "Create sagascope.config.ts here, with a small saga or from a broker's traffic; overwrites nothing.",
  usage:
    "[--docker | --from URL [--topics PATTERNS] [--order-id FIELD] [--type FIELD] [--listen SECONDS] [--management URL | --connection FILE]]",
  options: {
    docker: flag("also create a Dockerfile and a production compose file"),
    from: text(
      "observe the services on this amqp:// or kafka:// broker; takes no message. In a project, prints the lines to add",
    ),
    topics: commaList(
      "only these topics or exchanges, such as 'shop.*,!shop.audit' (default: all)",
    ),
    "order-id": commaList(
      "the order id's fields, such as /order/id, header:NAME or key (default: guessed)",
    ),
    type: commaList(
      "the event type's fields, such as routingKey or topic,/status (default: guessed)",
    ),
    listen: decimal(`the longest time to sample messages (default: ${LISTEN_S})`, 1),
    management: text("RabbitMQ's management API (default: the broker's port plus 10000, or 443)"),
    connection: text(
      "a module that exports Kafka's librdkafka properties, for a CA, certificate or OAuth",
    ),
  },
  ignoresEnv: true,
  run: async ({ options, cwd, output, variables, signal }) => {
    const { from, listen, management, connection, topics, type, "order-id": orderId } = options;
    if (from !== undefined) {
      if (options.docker) throw new UsageError("run 'init --docker' after 'init --from'");
      const { initFrom } = await import("../../services/init/from/init-from.ts");
      const { askTerminal, hasTerminal } = await import("../ask-terminal.ts");
      const { value, text: report } = await initFrom({
        ...{ url: from.trim(), management, orderId, cwd, variables, signal, note: output.note },
        ...{ type, connection, scope: topics?.map((pattern) => pattern.trim()) },
        listenMs: Math.min(listen ?? LISTEN_S, LISTEN_MAX_S) * 1_000,
        ask: hasTerminal() && !variables.CI ? askTerminal : undefined,
      });
      return output.result(value, report);
    }
    if ((listen ?? management ?? orderId ?? type ?? topics ?? connection) !== undefined)
      throw new UsageError(
        "--topics, --order-id, --type, --listen, --management and --connection need --from",
      );
    const { dependsOn, scaffold, STARTER_TEST } = await import("../../services/init/scaffold.ts");
    const { created, kept } = scaffold(cwd, { docker: options.docker });
    const lines = [
      ...created.map((file) => `created  ${file}`),
      ...kept.map((file) => `kept     ${file} (already exists)`),
      "",
      ...(created.includes(STARTER_TEST) && !dependsOn(cwd, "zod")
        ? ["Add zod:  npm install zod"]
        : []),
      "Run it:   npx sagascope dev",
      ...(created.includes(STARTER_TEST)
        ? [`Test it:  node --import sagascope/register --test ${STARTER_TEST}`]
        : []),
    ];
    output.result({ created, kept }, lines.join("\n"));
  },
});
