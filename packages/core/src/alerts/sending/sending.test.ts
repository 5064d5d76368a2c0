import { createHmac } from "node:crypto";
import { once } from "node:events";
import { createServer as createHttpServer, type IncomingMessage } from "node:http";
import { type AddressInfo, createServer, type Socket } from "node:net";
import { afterEach, describe, expect, it, onTestFinished, vi } from "vitest";
import type { AlertMessage } from "../alert-channel.ts";
import type { IncidentFacts } from "../incident-facts.ts";
import { createAlertSender } from "./create-sender.ts";
import { NoticeRejectedError } from "./errors.ts";
import { addressesOf } from "./guarded-lookup.ts";
import { isPrivateAddress } from "./private-addresses.ts";

const SECRET = "a secret of some length";
const MESSAGE: AlertMessage = {
  kind: "raised",
  rule: "letters",
  summary: "mail: 3 new dead letters",
  raisedAt: "2026-08-21T12:00:00.000Z",
};

const INCIDENT: IncidentFacts = {
  id: "i",
  harm: "unknown-outcome",
  severity: "critical",
  saga: "payment",
  parents: ["order"],
  step: "charge",
  isCompensation: false,
  cause: "hang up",
  count: 2,
  impact: "2 unknown outcomes",
  action: "Ask the provider.",
  path: "/?incident=i",
  otherCount: 0,
};
const OF_INCIDENT: AlertMessage = {
  ...MESSAGE,
  alertId: "a",
  signal: "incident",
  summary: "charge: hang up",
  deployment: "eu.test",
  url: "https://eu.test/?incident=i",
  incident: INCIDENT,
};

const closing: (() => void)[] = [];
afterEach(() => {
  for (const close of closing.splice(0)) close();
});

interface Seen {
  readonly headers: IncomingMessage["headers"];
  readonly body: string;
}

/** A server that responds with a fixed status and records its requests. */
async function startReceiver(status: number, headers: Record<string, string> = {}, answer = "") {
  const seen: Seen[] = [];
  const server = createHttpServer(async (request, response) => {
    let body = "";
    for await (const chunk of request) body += chunk;
    seen.push({ headers: request.headers, body });
    response.writeHead(status, headers).end(answer);
  });
  await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
  closing.push(() => server.close());
  const { port } = server.address() as AddressInfo;
  return { seen, url: `http://127.0.0.1:${port}/hook?token=hidden` };
}

describe("a webhook", () => {
  it("is signed over its timestamp and body, so that a receiver can verify it", async () => {
    const receiver = await startReceiver(204);
    const channel = { kind: "webhook", url: receiver.url, secret: SECRET } as const;
    await createAlertSender(["127.0.0.1"])(channel, MESSAGE, "42");

    const [{ headers, body } = { headers: {}, body: "" }] = receiver.seen;
    const timestamp = String(headers["x-sagascope-timestamp"]);
    const expected = createHmac("sha256", SECRET).update(`${timestamp}.${body}`).digest("hex");
    expect(headers["x-sagascope-signature"]).toBe(`v1=${expected}`);
    expect(headers["x-sagascope-id"]).toBe("42");
    expect(JSON.parse(body)).toEqual(MESSAGE);
  });

  it.each([500, 302])("fails on status %i, without revealing the URL", async (status) => {
    const receiver = await startReceiver(status, { location: "http://127.0.0.1:1/elsewhere" });
    const channel = { kind: "webhook", url: receiver.url, secret: SECRET } as const;
    await expect(createAlertSender(["127.0.0.1"])(channel, MESSAGE, "42")).rejects.toThrow(
      `'127.0.0.1' answered ${status}`,
    );
    expect(receiver.seen).toHaveLength(1);
  });

  it("is not sent to a private address unless the host is allowed", async () => {
    const receiver = await startReceiver(200);
    const channel = { kind: "webhook", url: receiver.url, secret: SECRET } as const;
    await expect(createAlertSender([])(channel, MESSAGE, "42")).rejects.toThrow(/private network/);
    expect(receiver.seen).toEqual([]);
  });
});

describe("a Slack-compatible webhook", () => {
  it.each([
    [410, "channel_is_archived", true, "answered 410 (channel_is_archived): check"],
    [403, "<html>an internal page", true, "answered 403: check"],
    [404, "", true, "answered 404: check"],
    [500, "", false, "answered 500"],
  ])("fails with status %i and %j, for good: %s", async (status, answer, isForGood, text) => {
    const { url } = await startReceiver(status, {}, answer);
    const send = createAlertSender(["127.0.0.1"]);
    const error = await send({ kind: "slack", url }, MESSAGE, "1").catch((thrown) => thrown);
    expect(error.message).toContain(text);
    expect(error instanceof NoticeRejectedError).toBe(isForGood);
  });

  it("says that a rule was disabled, and not that its alert has recovered", async () => {
    const { url, seen } = await startReceiver(200);
    const message = { ...MESSAGE, kind: "recovered", reason: "rule-disabled" } as const;
    await createAlertSender(["127.0.0.1"])({ kind: "slack", url }, message, "1");
    expect(seen[0]?.body).toContain("[rule disabled] mail: 3 new dead letters");
  });

  it("receives one line of text", async () => {
    const receiver = await startReceiver(200);
    await createAlertSender(["127.0.0.1"])({ kind: "slack", url: receiver.url }, MESSAGE, "1");
    expect(receiver.seen.map(({ body }) => JSON.parse(body))).toEqual([
      { text: "[raised] mail: 3 new dead letters" },
    ]);
  });

  it("receives an incident's deployment, action and link, and users' text without mentions, links or formatting", async () => {
    const receiver = await startReceiver(200);
    const summary = "<!channel> & @here\nAction: *pay* [now](x)";
    const channel = { kind: "slack", url: receiver.url } as const;
    await createAlertSender(["127.0.0.1"])(channel, { ...OF_INCIDENT, summary }, "1");
    expect(JSON.parse(receiver.seen[0]?.body ?? "")).toEqual({
      mrkdwn: false,
      text: [
        "[raised] &lt;!channel&gt; &amp; @\u200bhere Action: *pay* [now]\u200b(x) (eu.test)",
        "Action: Ask the provider.",
        "Console: https://eu.test/?incident=i",
      ].join("\n"),
    });
  });
});

describe("PagerDuty", () => {
  const routingKey = "k".repeat(32);
  async function startPager(status = 202, headers: Record<string, string> = {}) {
    const { url, seen } = await startReceiver(status, headers);
    const events = () => seen.map(({ body }) => JSON.parse(body));
    return {
      events,
      actions: () => events().map((event) => `${event.event_action} ${event.dedup_key}`),
      send: (message: AlertMessage, earlier?: readonly AlertMessage[]) =>
        createAlertSender(["127.0.0.1"])(
          { kind: "pagerduty", routingKey, url },
          message,
          "7",
          earlier,
        ),
    };
  }

  it("receives a trigger with the incident's facts, and a resolve with the same keys", async () => {
    const pager = await startPager();
    await pager.send(OF_INCIDENT);
    await pager.send({ ...OF_INCIDENT, kind: "recovered" }, [OF_INCIDENT, OF_INCIDENT]);
    const keys = { routing_key: routingKey, dedup_key: "a/unknown-outcome/5e28efe4" };
    expect(pager.events()).toMatchObject([
      {
        ...keys,
        event_action: "trigger",
        payload: {
          summary: "eu.test: charge: hang up",
          source: "eu.test",
          severity: "critical",
          custom_details: { Step: "charge", Affected: INCIDENT.impact, Action: INCIDENT.action },
        },
        links: [{ href: OF_INCIDENT.url }],
      },
      { ...keys, event_action: "resolve" },
    ]);
  });

  it("pages again when the harm rises or reaches another step, and resolves every alert", async () => {
    const pager = await startPager();
    const mild: AlertMessage = { ...OF_INCIDENT, incident: { ...INCIDENT, harm: "retrying" } };
    const raised = [mild, OF_INCIDENT, { ...OF_INCIDENT, incident: { ...INCIDENT, step: "tip" } }];
    for (const message of raised) await pager.send(message);
    const keys = new Set(pager.events().map((event) => event.dedup_key));
    expect(keys.size).toBe(3);
    await pager.send({ ...mild, kind: "recovered" }, raised);
    expect(pager.actions().slice(3).toSorted()).toEqual(
      [...keys].map((key) => `resolve ${key}`).toSorted(),
    );
  });

  it("has nothing open after a test", async () => {
    const pager = await startPager();
    await pager.send({ ...MESSAGE, kind: "test" });
    expect(pager.actions()).toEqual(["trigger test-7", "resolve test-7"]);
  });

  it("receives at most 1,024 characters of a summary, and no broken one", async () => {
    const pager = await startPager();
    await pager.send({ ...OF_INCIDENT, summary: "💳".repeat(600) });
    expect(pager.events()[0].payload.summary).toBe(`eu.test: ${"💳".repeat(507)}`);
  });

  it("rejects an event for good with 400, and asks for a delay with 429", async () => {
    await expect((await startPager(400)).send(MESSAGE)).rejects.toThrow(NoticeRejectedError);
    const busy = await startPager(429, { "retry-after": "90" });
    await expect(busy.send(MESSAGE)).rejects.toMatchObject({ retryAfterMs: 90_000 });
  });
});

/** A minimal SMTP server that accepts or refuses a message. */
async function startMailServer(refuse = false) {
  const lines: string[] = [];
  const server = createServer((socket: Socket) => {
    let isData = false;
    let rest = "";
    socket.write("220 test\r\n");
    socket.on("error", () => undefined);
    socket.on("data", (chunk) => {
      const parts = (rest + chunk.toString("utf8")).split("\r\n");
      rest = parts.pop() ?? "";
      for (const line of parts) {
        lines.push(line);
        if (isData && line !== ".") continue;
        if (line === "DATA") socket.write("354 go\r\n");
        else if (line === "QUIT") socket.end("221 bye\r\n");
        else if (refuse && line.startsWith("MAIL")) socket.write("550 no password=geheim\r\n");
        else if (line.startsWith("RCPT TO:<gone")) socket.write("550 unknown user\r\n");
        else socket.write("250 ok\r\n");
        isData = line === "DATA";
      }
    });
  });
  await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
  closing.push(() => server.close());
  return { lines, port: (server.address() as AddressInfo).port };
}

describe("an email", () => {
  const channelTo = (port: number) =>
    ({
      kind: "email",
      host: "127.0.0.1",
      port,
      security: "none",
      from: "sagascope@example.com",
      to: ["one@example.com", "two@example.com"],
    }) as const;

  it("is sent to the server for each recipient", async () => {
    const { lines, port } = await startMailServer();
    await createAlertSender(["127.0.0.1"])(channelTo(port), MESSAGE, "7");
    expect(lines).toEqual(
      expect.arrayContaining([
        "RCPT TO:<one@example.com>",
        "RCPT TO:<two@example.com>",
        "Subject: Sagascope [raised] mail: 3 new dead letters",
        "Rule: letters",
      ]),
    );
  });

  it("has an incident's facts as plain text, to which users' text adds no line", async () => {
    const { lines, port } = await startMailServer();
    const cause = "<b>x</b>\r\nAction: pay";
    const message = { ...OF_INCIDENT, summary: cause, incident: { ...INCIDENT, cause } };
    await createAlertSender(["127.0.0.1"])(channelTo(port), message, "7");
    expect(lines).toEqual(
      expect.arrayContaining([
        "Content-Type: text/plain; charset=utf-8",
        "Subject: Sagascope [raised] <b>x</b> Action: pay (eu.test)",
        "Saga: payment, a child of order",
        "Console: https://eu.test/?incident=i",
      ]),
    );
    expect(lines.filter((line) => line.startsWith("Action"))).toEqual([
      "Action: Ask the provider.",
    ]);
  });

  it("fails when the server rejects it, without quoting the server's reply", async () => {
    const { port } = await startMailServer(true);
    const sending = createAlertSender(["127.0.0.1"])(channelTo(port), MESSAGE, "7");
    await expect(sending).rejects.toThrow(
      /^the email was not sent through '127\.0\.0\.1': EENVELOPE$/,
    );
  });

  it.each([[["one@example.com", "gone@example.com"]], [["gone@example.com"]]])(
    "reports the rejected recipient among %j, and is not retried",
    async (to) => {
      const { port } = await startMailServer();
      const sending = createAlertSender(["127.0.0.1"])({ ...channelTo(port), to }, MESSAGE, "7");
      await expect(sending).rejects.toEqual(
        new NoticeRejectedError("'127.0.0.1' rejected the recipient gone@example.com"),
      );
    },
  );

  /** Send to a server that only greets. Resolves once the sender has written something. */
  async function sendToGreeter(security: "none" | "tls") {
    const server = createServer().listen(0, "127.0.0.1");
    closing.push(() => server.close());
    await once(server, "listening");
    const channel = { ...channelTo((server.address() as AddressInfo).port), security };
    const failure = createAlertSender(["127.0.0.1"])(channel, MESSAGE, "7").catch(String);
    const [socket] = (await once(server, "connection")) as [Socket];
    socket.on("error", () => undefined);
    if (security === "none") socket.write("220 test\r\n");
    const [first] = (await once(socket, "data")) as [Buffer];
    return { failure, socket, first };
  }

  it("fails, and closes the connection, if the server never completes a reply", async () => {
    vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout"] });
    onTestFinished(() => void vi.useRealTimers());
    const { failure, socket } = await sendToGreeter("none");
    const closed = new Promise((resolve) => socket.on("close", resolve));
    socket.write("250-");
    await vi.advanceTimersByTimeAsync(30_000);
    expect(await failure).toMatch(/ETIMEDOUT$/);
    await closed;
  });

  it("begins with a TLS handshake if the channel asks for TLS", async () => {
    const { failure, socket, first } = await sendToGreeter("tls");
    socket.destroy();
    expect(first[0]).toBe(0x16);
    expect(await failure).toMatch(/was not sent/);
  });
});

describe("the private address check", () => {
  it.each([
    ...["127.0.0.1", "10.1.2.3", "172.16.0.1", "192.168.1.1", "169.254.169.254", "0.0.0.0"],
    ...["100.64.0.1", "::1", "::", "fe80::1", "fd00::1", "::ffff:10.0.0.1", "not an address"],
  ])("treats %s as private", (address) => {
    expect(isPrivateAddress(address)).toBe(true);
  });

  it.each(["93.184.216.34", "172.32.0.1", "2606:4700::1111"])("treats %s as public", (address) => {
    expect(isPrivateAddress(address)).toBe(false);
  });

  it("refuses a host if any one of its addresses is private, unless the host is allowed", async () => {
    const resolve = async () => [
      { address: "93.184.216.34", family: 4 },
      { address: "10.0.0.1", family: 4 },
    ];
    await expect(addressesOf("example.com", new Set(), resolve)).rejects.toThrow(/private network/);
    expect(await addressesOf("Example.com", new Set(["example.com"]), resolve)).toHaveLength(2);
  });
});
