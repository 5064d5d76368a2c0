import { deflateSync, gzipSync } from "node:zlib";
import { expect, it } from "vitest";
import { maskedMessageView } from "../../dead-letters/message-view.ts";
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

const move = (from: string, path: string) => ({
  op: "add",
  path,
  value: "***",
  masks: [{ at: "", from }],
});

it.each([
  [{ password: "hunter22" }, move("/body/password", "/body/note"), "/body/note"],
  [{ iban: "DE89370400440532013000" }, move("/body/iban", "/body/note"), "/body/note"],
  [{ name: "password", value: "hunter22" }, replace("/body/name", "colour"), "/body/value"],
  [["--password", "hunter22"], remove("/body/0"), "/body/0"],
  [{ password: "hunter22", error: "hunter22 is wrong" }, remove("/body/password"), "/body/error"],
])("editedMessage refuses to reveal the secret of %j with %j", (body, step, path) => {
  expect(() => edit(JSON.stringify(body), step)).toThrow(`no longer be masked at '${path}'`);
});

it.each(["/body/password/old", "/body/password/none", "/body/n", "/body"])(
  "editedMessage moves only a value that is shown as a mask, and not %s",
  (from) => {
    expect(() => edit('{"password":{"old":"x"},"n":1}', move(from, "/body/secret"))).toThrow(
      `'${from}' is not a value that this worker masks`,
    );
  },
);

it("editedMessage limits how much an edit copies", () => {
  const copies = ["a", "b", "c"].map((name) => move("/body/password", `/body/${name}Password`));
  expect(() => edit(`{"password":"${"x".repeat(200_000)}"}`, ...copies)).toThrow("too much data");
});

it("editedMessage sends ordinary asterisks with a warning", () => {
  const { message, warnings } = edit('{"password":"x","note":""}', replace("/body/note", "*** hi"));
  expect(Buffer.from(message.body).toString()).toBe('{"password":"x","note":"*** hi"}');
  expect(warnings).toEqual([expect.stringContaining("sent as typed")]);
});

it("editedMessage reports the right items when steps shift a list", () => {
  const append = { op: "add", path: "/body/-", value: 5 };
  const steps = [replace("/body/2", 9), remove("/body/0"), remove("/body/0"), append];
  expect(edit("[1,2,3]", ...steps).changes).toMatchObject([
    { before: 3, after: 9 },
    { before: 1 },
    { before: 2 },
    { after: 5 },
  ]);
});

it("the view of an edited message masks a header that quotes the replaced secret", () => {
  const capture = createLetterCapture({ machines: [] }, undefined);
  const rawHeaders = [["x-why", "hunter22 is wrong"]] as const;
  const body = Buffer.from('{"password":"hunter22"}');
  const stored = { body, headers: {}, rawHeaders, properties: {} };
  const { message } = editedMessage(stored, [replace("/body/password", "other")], capture);
  expect(maskedMessageView(message, capture, stored).value).toMatchObject({
    headers: { "x-why": "*** is wrong" },
  });
});
