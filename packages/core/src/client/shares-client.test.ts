import { expect, it, vi } from "vitest";
import { ownSubject } from "../kernel/share.ts";
import { createClient } from "../stores/create-client.ts";
import { createConsoleClient } from "./shares-client.ts";

const CONSOLES = ["one", "two"].map((name) => ({ url: `http://${name}.test`, token: name }));
const SUBJECT = ownSubject({ index: 2, count: 2 }, "o");

it("asks only the owner's console, with that console's token", async () => {
  const fetch = vi.fn(async (_url: string, _init: RequestInit) => Response.json({}));
  vi.stubGlobal("fetch", fetch);
  await createConsoleClient({ databases: CONSOLES }).cancel("order", SUBJECT);
  expect(fetch.mock.calls).toMatchObject([
    [expect.stringContaining("//two.test/"), { headers: { authorization: "Bearer two" } }],
  ]);
});

it("reports a console's refusal of a foreign subject as the database client does", async () => {
  const refusal = { code: "FOREIGN_SUBJECT", owner: "2/2", share: "1/2" };
  vi.stubGlobal("fetch", async () => Response.json(refusal, { status: 409 }));
  const client = createConsoleClient({ url: "http://one.test", token: "one" });
  await expect(client.get("order", SUBJECT)).rejects.toMatchObject(refusal);
});

it.each([
  [{ databases: [] }, "must be a list of 1 to 16"],
  [{ databases: "postgresql://one" }, "must be a list of 1 to 16"],
  [{ databases: ["postgresql://one", undefined] }, "databases[1] is invalid"],
  [{ databases: ["https://one.test"] }, "write { url, token }"],
  [{ databases: CONSOLES, databaseUrl: "postgresql://one" }, "cannot be combined"],
])("refuses %j", (options, text) => {
  expect(() => createClient(options as never)).toThrow(text);
});
