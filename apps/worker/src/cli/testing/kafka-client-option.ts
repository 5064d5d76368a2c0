import { pathToFileURL } from "node:url";

/** NODE_OPTIONS that make the Kafka client importable. A user installs it beside Sagascope, but a checkout keeps it elsewhere. */
export function kafkaClientOption(clientFile: string): string {
  const client = JSON.stringify(pathToFileURL(clientFile).href);
  const asModule = (code: string) => `data:text/javascript,${encodeURIComponent(code)}`;
  const hook = `export const resolve = (name, context, next) => next(name === "@confluentinc/kafka-javascript" ? ${client} : name, context)`;
  return `--import ${asModule(`import { register } from "node:module"; register(${JSON.stringify(asModule(hook))})`)}`;
}
