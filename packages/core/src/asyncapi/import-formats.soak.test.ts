import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { describe, expect, it, onTestFinished } from "vitest";
import type { JsonObject } from "../kernel/json.ts";
import { flattened } from "../schemas/resolve-schema.ts";
import { changeLeaf, leavesOf } from "../testing/fixtures/asyncapi/document-leaves.ts";
import { compareDocuments, countChanges } from "./compare-documents.ts";
import { documentText, parseDocumentTextInThread } from "./document-text.ts";
import { parseAsyncapiInThread, toYamlInThread } from "./document-thread.ts";
import { readComparableDocument, readForeignDocument } from "./foreign-document.ts";
import { outlineOf } from "./outline.ts";

const head = (version = "3.0.0") => `asyncapi: ${version}\ninfo: {title: Mail, version: '1'}\n`;

const merged = (type: string) => `${head()}x-base: &base
  type: object
  properties:
    size: {type: ${type}}
channels:
  mail.out: {address: mail, messages: {sent: {payload: {<<: *base, description: d}}}}
operations:
  send: {action: send, channel: {$ref: '#/channels/mail.out'}}`;

const versionTwo = (type: string) => `${head("2.4.0")}channels:
  mail/{box}: {$ref: '#/components/channels/mail'}
components:
  messages:
    sent: {payload: {type: object, properties: {size: {type: ${type}}}}}
  channels:
    mail:
      parameters: {box: {x-owner: a, schema: {type: integer, enum: [1, 2]}}}
      subscribe:
        bindings: {http: {type: request}}
        message: {$ref: '#/components/messages/sent'}`;

const schemaFormat = "application/vnd.apache.avro;version=1.9.0";
const AVRO = { type: "record", name: "Member", fields: [{ name: "age", type: "int" }] };
const avroMessage = (message: JsonObject) => `${head("2.6.0")}channels:
  joined: {subscribe: {message: ${JSON.stringify({ payload: AVRO, ...message })}}}
components: {messageTraits: {avro: ${JSON.stringify({ schemaFormat })}}}`;

const SPLIT = `${head()}servers: {main: {$ref: 'parts.yaml#/server'}}
operations:
  send: {action: send, channel: {$ref: '#/channels/mail'}, messages: [{$ref: 'parts.yaml#/channel/messages/sent'}]}
channels: {mail: {$ref: 'parts.yaml#/channel'}}`;

const PARTS = `server: {host: mq, protocol: amqp}
channel: {address: mail, messages: {sent: {payload: {$ref: '#/mail'}}}}
mail: {type: object, properties: {parent: {$ref: '#/mail'}, size: {type: integer}}}`;

function readSplit(parts?: string) {
  const folder = mkdtempSync(path.join(tmpdir(), "sagascope-asyncapi-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  if (parts !== undefined) writeFileSync(path.join(folder, "parts.yaml"), parts);
  return readForeignDocument(SPLIT, undefined, path.join(folder, "main.yaml"));
}

describe("importing AsyncAPI", { timeout: 120_000 }, () => {
  it("converts a 2.x document to version 3, keeping its addresses, message names and legacy bindings", async () => {
    const { document } = await readForeignDocument(versionTwo("integer"));
    expect(outlineOf(document).messages).toMatchObject([
      { topic: "mail/{box}", type: "sent", direction: "sends" },
    ]);
    expect(await toYamlInThread(JSON.stringify(document))).toBe(documentText(document, "yaml"));
    expect(JSON.stringify(document)).toContain('"x-http":{"type":"request"}');
    expect((await parseAsyncapiInThread(JSON.stringify(document))).parsed).toContain("mail/{box}");
  });

  it.each([
    ["behind a merge key", merged],
    ["in 2.x", versionTwo],
  ])("detects a breaking change %s", async (_name, text) => {
    const read = async (type: string) => (await readComparableDocument(text(type))).document;
    expect(
      countChanges(compareDocuments(await read("integer"), await read("string"))).breaking,
    ).toBe(1);
  });

  it.each([
    [
      /channels.mail.out.messages.sent.payload.properties.size.type must be one of .*\(line 6\)/,
      merged("int"),
    ],
    [/size.type must be one of .*\(line 6\)/, merged("int").replaceAll("\n", "\r")],
    [
      /components.messages.sent.payload.properties.size.type must be one of .*\(line 7\)/,
      versionTwo("int"),
    ],
    [
      /message.payload.type must be one of/,
      `${head("2.6.0")}channels: {a: {publish: {message: {name: a, payload: {type: int}}}}}`,
    ],
    [
      /components.messages.a.summary .*string/,
      `${head("2.6.0")}channels: {}\ncomponents: {messages: {a: {name: a, summary: 1}}}`,
    ],
    [
      /servers.main .*url.*\(line 4\)/,
      `${head("2.6.0")}channels: {}\nservers: {main: {protocol: amqp}}`,
    ],
    [
      /info.title .*\(line 4\)/,
      JSON.stringify({ asyncapi: "3.0.0", info: { title: 1, version: "1" } }, null, 2),
    ],
  ])("reports an error with its field and line: %s", async (message, text) => {
    await expect(readForeignDocument(text)).rejects.toThrow(message);
  });

  it("accepts an Avro payload whose format comes from a trait", async () => {
    const traits: JsonObject[] = [{ schemaFormat }, { $ref: "#/components/messageTraits/avro" }];
    for (const trait of traits) {
      const { document } = await readForeignDocument(avroMessage({ traits: [trait] }));
      expect(outlineOf(document).messages).toMatchObject([
        { payload: { "x-schema-format": schemaFormat, "x-schema": AVRO } },
      ]);
    }
  });

  it.each([
    ["message.sumary", avroMessage({ schemaFormat, sumary: "s" })],
    ["message.sumary", avroMessage({ traits: [{ schemaFormat }], sumary: "s" })],
    ["message.schemaFromat", avroMessage({ schemaFromat: schemaFormat })],
    [
      "joined.schemaFormat",
      `${head()}channels: {a: {messages: {joined: ${JSON.stringify({ schemaFormat, payload: AVRO })}}}}`,
    ],
  ])("blames %s instead of a valid Avro payload", async (key, text) => {
    await expect(readForeignDocument(text)).rejects.toThrow(`${key} Property`);
  });

  it("finds a change of any leaf of a 2.x document, including what conversion drops", async () => {
    const source = await parseDocumentTextInThread(`${head("2.6.0")}servers:
  main: {url: 'amqp://mq/v', protocol: amqp, security: [{key: []}]}
channels:
  mail/{box}:
    servers: [main]
    parameters: {box: {x-owner: a, schema: {type: integer, maximum: 9, enum: [1]}}}
    publish:
      operationId: take
      traits: [{bindings: {amqp: {ack: true}}}]
      message: {oneOf: [{$ref: '#/components/messages/sent'}, {name: b, payload: {type: string}}]}
components:
  securitySchemes: {key: {type: userPassword}}
  messages:
    sent: ${JSON.stringify({ payload: AVRO, traits: [{ schemaFormat, headers: { required: ["a"] } }] })}`);
    const read = async (document: JsonObject) =>
      (await readComparableDocument(JSON.stringify(document))).document;
    const before = await read(source);
    expect(compareDocuments(before, await read(source))).toEqual([]);
    for (const path of leavesOf(source).filter(([key]) => key !== "asyncapi")) {
      const changes = compareDocuments(before, await read(changeLeaf(source, path)));
      expect(changes, path.join(".")).not.toEqual([]);
    }
  });

  it("resolves references to local files, including recursive schemas", async () => {
    const { document, notFetched } = await readSplit(PARTS);
    const { servers, messages } = outlineOf(document);
    expect(notFetched).toEqual([]);
    expect(servers).toMatchObject([{ host: "mq" }]);
    expect(flattened(document, messages[0]?.payload).properties).toEqual({
      parent: { $ref: "#/channels/mail/messages/sent/payload" },
      size: { type: "integer" },
    });
  });

  it("reports a mistake in an included file", async () => {
    await expect(readSplit(PARTS.replace("integer", "int"))).rejects.toThrow(
      /size.type .*line 3 of .*parts.yaml/,
    );
    await expect(readSplit("server: {$ref: '#/server'}")).rejects.toThrow("refers to itself");
    await expect(readSplit("a: 1")).rejects.toThrow("'parts.yaml#/server', which does not exist");
  });

  it.each(["../keys.json", ".sagascope/keys.json", "link.json"])(
    "compares but does not import %s, which is hidden or outside the document's folder",
    async (ref) => {
      const root = mkdtempSync(path.join(tmpdir(), ".sagascope-asyncapi-"));
      onTestFinished(() => rmSync(root, { recursive: true }));
      const at = (name: string) => path.join(root, "partner", name);
      for (const folder of [".sagascope", "parts"]) mkdirSync(at(folder), { recursive: true });
      for (const name of ["../keys.json", ".sagascope/keys.json", "parts/keys.json"])
        writeFileSync(at(name), '{"key": 1}');
      symlinkSync(at("../keys.json"), at("link.json"));
      const text = (name: string) => `${head()}x-a: {$ref: ${name}}`;
      const read = (name: string) => readForeignDocument(text(name), undefined, at("main.yaml"));
      await expect(read(ref)).rejects.toThrow(/keys.json.* copy it/);
      expect((await read("parts/keys.json")).files).toHaveLength(1);
      expect((await readComparableDocument(text(ref), at("main.yaml"))).files).toHaveLength(1);
    },
  );

  it("lists references to a missing file as not fetched", async () => {
    expect((await readSplit()).notFetched).toHaveLength(3);
  });

  it("does not follow file references if the document is passed as text without a file path", async () => {
    expect(await readForeignDocument(`${head()}x-a: {$ref: package.json}`)).toMatchObject({
      files: [],
      notFetched: [{ ref: "package.json" }],
    });
  });

  it("accepts a YAML anchor that is used often, but limits the expanded size", async () => {
    const repeated = (value: string) => `a: &a {b: ${value}}\nc:\n${"- <<: *a\n".repeat(200)}`;
    expect((await parseDocumentTextInThread(repeated("1"))).c).toEqual(Array(200).fill({ b: 1 }));
    await expect(parseDocumentTextInThread(repeated("x".repeat(100_000)))).rejects.toThrow(
      "expands to more than",
    );
  });
});
