import type { JsonObject } from "../../kernel/json.ts";
import { describeKey } from "../instance-keys.ts";
import { addressesOf, describeAddress } from "../message-addresses.ts";
import { type MessageData, messageData, otherFields } from "../message-data.ts";
import type { Outline, OutlineMessage } from "../outline.ts";
import type { FieldTable } from "../schema-fields.ts";
import { type Html, html } from "./html.ts";

const ORIGINS = {
  declared: "as declared",
  inferred: "inferred from recorded envelopes; not declared",
  named: "no schema is declared, but these fields are known",
  any: "any object: no fields are declared",
} as const satisfies Record<MessageData["origin"], string>;

/** A message's anchor on its page. */
export function anchorOf({ key }: Pick<OutlineMessage, "key">): string {
  return `message-${key}`;
}

/** A section of sent or received messages, each with its data and an example. */
export function messagesSection(
  document: JsonObject,
  title: string,
  messages: readonly OutlineMessage[],
): Html | string {
  if (messages.length === 0) return "";
  return html`<section><h2>${title}</h2>${messages.map((each) => messageArticle(document, each))}</section>`;
}

function messageArticle(document: JsonObject, message: OutlineMessage): Html {
  const data = messageData(document, message);
  const [example] = message.examples;
  const topic = message.topic ?? "no topic yet";
  const { keys = [], replies = [], copied = [] } = message;
  const facts = [
    ...addressesOf(document, message).map(describeAddress),
    ...keys.map(describeKey),
    ...(replies.length > 0 ? [`Replies: ${replies.join(", ")}.`] : []),
    ...(copied.length > 0 ? [`A reply must copy ${copied.join(" and ")}.`] : []),
  ];
  return html`<article>
<h3 id="${anchorOf(message)}"><a href="#${anchorOf(message)}"><code>${message.type}</code></a></h3>
<p class="sub">${message.summary} Topic <code>${topic}</code>. ${partyWords(message)}${data.isEnvelope ? "CloudEvents 1.0, JSON." : message.contentType}</p>
${message.plainJson?.split("\n").map((form) => html`<p>Plain JSON. ${form}</p>`)}${facts.map((fact) => html`<p>${fact}</p>`)}${dataSection(data)}
${foldedTable("Headers", otherFields(document, message, "headers"))}${data.isEnvelope && foldedTable("Envelope", otherFields(document, message, "envelope"))}
${example === undefined ? "" : html`<details><summary>Example</summary>${jsonBlock(example)}</details>`}
${Object.keys(message.bindings).length === 0 ? "" : html`<details><summary>Broker bindings</summary>${jsonBlock(message.bindings)}</details>`}
</article>
`;
}

function partyWords({ parties, direction }: OutlineMessage): string {
  if (parties.length === 0) return "";
  return `${direction === "sends" ? "Sent" : "Received"} by ${parties.join(", ")}. `;
}

function dataSection(data: MessageData): Html {
  const { origin, description } = data;
  return html`<p class="sub">Data: ${ORIGINS[origin]}.</p>${description === undefined ? "" : html`<p>${description}</p>`}${fieldsTable(data)}`;
}

function foldedTable(title: string, table: FieldTable): Html | string {
  if (table.fields.length === 0) return "";
  return html`<details><summary>${title}</summary>${fieldsTable(table)}</details>`;
}

function fieldsTable({ fields, isCut }: FieldTable): Html | string {
  if (fields.length === 0) return "";
  const rows = fields.map(
    ({ path, type, isRequired, meaning }) =>
      html`<tr><td><code>${path}</code></td><td>${type}</td><td>${isRequired ? "required" : "optional"}</td><td>${meaning}</td></tr>
`,
  );
  return html`<div class="wide"><table><thead><tr><th scope="col">Field</th><th scope="col">Type</th><th scope="col">Required</th><th scope="col">Description</th></tr></thead><tbody>
${rows}</tbody></table></div>${isCut ? html`<p class="sub">Only the first fields are shown.</p>` : ""}`;
}

/** A section of topics and their messages. */
export function channelsSection({ channels, messages }: Outline): Html | string {
  if (channels.length === 0) return "";
  const rows = channels.map(({ key, address, description, bindings }) => {
    const passing = messages
      .filter(({ channel }) => channel === key)
      .map((each) => html`<a href="#${anchorOf(each)}"><code>${each.type}</code></a> `);
    const broker =
      Object.keys(bindings).length === 0
        ? ""
        : html`<details><summary>Broker bindings</summary>${jsonBlock(bindings)}</details>`;
    return html`<tr><td><code>${address ?? "no topic yet"}</code></td><td>${description ?? ""}${broker}</td><td>${passing}</td></tr>
`;
  });
  return html`<section><h2>Channels</h2><div class="wide"><table><thead><tr><th scope="col">Topic</th><th scope="col">Description</th><th scope="col">Messages</th></tr></thead><tbody>
${rows}</tbody></table></div></section>`;
}

export function serversSection({ servers }: Outline): Html | string {
  if (servers.length === 0) return "";
  const rows = servers.map(
    ({ name, host, pathname = "", protocol, description }) =>
      html`<tr><td><code>${name}</code></td><td><code>${host}${pathname}</code></td><td>${protocol}</td><td>${description ?? ""}</td></tr>
`,
  );
  return html`<section><h2>Servers</h2><div class="wide"><table><thead><tr><th scope="col">Name</th><th scope="col">Host</th><th scope="col">Protocol</th><th scope="col">Description</th></tr></thead><tbody>
${rows}</tbody></table></div></section>`;
}

export function schemasSection({ schemas }: Outline): Html | string {
  const entries = Object.entries(schemas);
  if (entries.length === 0) return "";
  const blocks = entries.map(
    ([name, schema]) =>
      html`<details id="schema-${name}"><summary><code>${name}</code></summary>${jsonBlock(schema)}</details>
`,
  );
  return html`<section><h2>Schemas</h2>${blocks}</section>`;
}

function jsonBlock(value: unknown): Html {
  return html`<pre tabindex="0"><code>${JSON.stringify(value, undefined, 2)}</code></pre>`;
}
