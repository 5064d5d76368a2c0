import { deflateSync, gzipSync } from "node:zlib";
import { expect, it } from "vitest";
import { createLetterCapture } from "../../dead-letters/redacting-capture.ts";
import { editedMessage } from "./edited-message.ts";

function edit(body: string | Buffer, ...steps: object[]) {
  const rawHeaders = [
    ["a/b", "1"],
    ["tenant", "acme"],
    ["a/b", 2n],
  ] as const;
  const stored = { body: Buffer.from(body), headers: {}, rawHeaders, properties: {} };
  return editedMessage(stored, steps, createLetterCapture({ machines: [] }, undefined));
}

const replace = (path: string, value: unknown) => ({ op: "replace", path, value });
const remove = (path: string) => ({ op: "remove", path });

it("editedMessage changes only the named field, and keeps other numbers digit for digit", () => {
  const body = '{"id":12345678901234567890,"price":1.50,"currency":"CHF","password":"hunter22"}';
  const { message, changes } = edit(body, replace("/body/currency", "EUR"));
  expect(Buffer.from(message.body).toString()).toBe(body.replace("CHF", "EUR"));
  expect(changes).toEqual([{ op: "replace", path: "/body/currency", before: "CHF", after: "EUR" }]);
});

it("editedMessage masks secrets in the list of changes", () => {
  const { changes } = edit('{"password":"hunter22"}', replace("/body/password", "hunter23"));
  expect(changes).toMatchObject([{ before: "***", after: "***" }]);
});

it.each([
  ["gzip compression", gzipSync],
  ["deflate compression", deflateSync],
  ["Schema Registry prefix", (json: string) => Buffer.from(`\0\0\0\0\x07${json}`)],
])("editedMessage keeps an edited body's %s", (_, encode) => {
  expect(edit(encode("[1,2]"), replace("/body/0", 3)).message.body).toEqual(encode("[3,2]"));
});

it("editedMessage removes every value of a header, and leaves the body's bytes unchanged", () => {
  const body = Buffer.from([0xff, 0, 0x20]);
  expect(edit(body, remove("/headers/a~1b"))).toMatchObject({
    isBodyEdited: false,
    message: { body, rawHeaders: [["tenant", "acme"]], headers: { tenant: "acme" } },
  });
});

it.each([
  ["{}", [replace("/data/a", 1)], "edit[0].path must be a JSON Pointer at or below /body"],
  ["{}", [remove("/headers/tenant"), remove("/body/a")], "edit[1].path '/body/a' does not exist"],
  ["{}", [remove("/headers/Tenant")], "edit[0].path '/headers/Tenant' does not exist"],
  ["{}", [replace("/headers/tenant", "x")], "a header can only be removed"],
  ["{}", [remove("/headers")], "a header can only be removed"],
  ["{}", [remove("/body")], "the body cannot be removed"],
  [
    "hunter22",
    [replace("/body", {})],
    /^edit: the body is not JSON, so only headers can be removed$/,
  ],
])("editedMessage refuses to edit the body %j with the steps %j", (body, steps, problem) => {
  expect(() => edit(body, ...steps)).toThrow(problem);
});
