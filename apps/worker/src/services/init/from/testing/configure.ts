import * as core from "@sagascope/core";
import type { Sample } from "@sagascope/core/internal";
import { transformSync } from "esbuild";

import type { UrlSetting } from "../broker-url.ts";
import { distinct } from "../collections.ts";
import { rowOf } from "../fields.ts";
import { guessOrderId, namedOrderId } from "../guess-order-id.ts";
import { planProject } from "../plan.ts";
import { eventOf } from "../read-event.ts";
import { renderConfig } from "../render-config.ts";
import type { Survey } from "../survey.ts";

export interface Parts {
  readonly headers?: Readonly<Record<string, string>>;
  readonly properties?: Sample["message"]["properties"];
  readonly timeMs?: number;
}

/** A message with this body, which is JSON unless it is bytes. It is RabbitMQ's if it has a routing key. */
export function sample(address: string, body: unknown, parts: Parts = {}): Sample {
  const { headers = {}, properties = {}, timeMs = 0 } = parts;
  const place = "routingKey" in properties ? { exchange: address } : { topic: address };
  return {
    address,
    timeMs,
    message: {
      body: body instanceof Uint8Array ? body : Buffer.from(JSON.stringify(body)),
      headers,
      rawHeaders: Object.entries(headers),
      properties: { ...place, ...properties },
    },
  };
}

/** Run the text of a configuration. Its brokers never connect. */
export function runConfig(text: string, env: object = {}): core.Project {
  const module = { exports: {} as { default: core.Project } };
  const { code } = transformSync(text, { loader: "ts", format: "cjs" });
  new Function("module", "require", "process", code)(module, () => core, { env });
  return module.exports.default;
}

/** Write and run the configuration for a sample. */
export function configure(
  samples: readonly Sample[],
  more: Partial<Survey> & {
    readonly names?: readonly string[];
    readonly typeNames?: readonly string[];
    readonly url?: UrlSetting;
  } = {},
) {
  const isRabbit = samples.some(({ message }) => "routingKey" in message.properties);
  const addresses = distinct(samples.map(({ address }) => address)).map((name) =>
    isRabbit ? { name, routingKeys: ["#"] } : { name },
  );
  const survey: Survey = {
    ...{ broker: isRabbit ? "rabbitmq" : "kafka", addresses, samples },
    ...{ consumers: [], deadLetterQueues: [], unobserved: [], ...more },
  };
  const rows = distinct(samples.map(rowOf));
  const ids = more.names === undefined ? guessOrderId(rows) : namedOrderId(rows, more.names);
  const plan = planProject(survey, rows, ids, "shop", more.typeNames);
  const local = `${isRabbit ? "amqp" : "kafka"}://127.0.0.1`;
  const url = more.url ?? { kind: "plain", text: local };
  const text = renderConfig(plan, { url, library: "sagascope", linked: "", setsRetention: true });
  const project = runConfig(text, { SAGASCOPE_BROKER_PASSWORD: "p@ss/word", BROKER_URL: local });
  const read = (one: Sample) => {
    const intake = project.intakes?.find(
      ({ from }) => typeof from === "object" && (from.topic ?? from.exchange) === one.address,
    );
    return intake === undefined ? "unobserved" : eventOf(one, intake.decode);
  };
  return { survey, rows, plan, ids, text, project, read };
}
