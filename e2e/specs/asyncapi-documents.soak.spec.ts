import type { Page } from "@playwright/test";
import { asyncapiExamples } from "../../packages/core/src/testing/fixtures/asyncapi/asyncapi-examples.ts";
import { sized } from "../../packages/core/src/testing/fixtures/soak.ts";
import { expect, test } from "../fixtures/test.ts";
import type { TestStack } from "../fixtures/test-stack.ts";

const MAIL = (required: string) => `asyncapi: 3.0.0
info: { title: Mail, version: "${required.length}" }
channels:
  sent: { address: mail, messages: { sent: { name: mail.sent, payload: { type: object, required: [${required}], properties: { to: { type: string }, at: { type: string } } } } } }
operations:
  tell: { action: send, channel: { $ref: "#/channels/sent" } }
`;
/** A string that appears only in the official viewer's bundle. */
const VIEWER_SCRIPT = "AsyncApiStandalone";

test.describe("the console's AsyncAPI pages for systems and external services", () => {
  test("show a whole system's producers, consumers, topics and broker", async ({
    asyncapi,
    page,
  }) => {
    await asyncapi.openSystem("shop");
    await expect(asyncapi.title).toHaveText("shop system");
    await expect(asyncapi.valid).toBeVisible();
    await asyncapi.part("Channels", "events").click();
    await expect(asyncapi.channel).toContainText("Producers:");
    await asyncapi.part("Servers", "http").click();
    await expect(asyncapi.server).toContainText("/api/events/commands");
    await asyncapi.search.fill("captured");
    await expect(asyncapi.messages("Sends")).toHaveText([/payment\.captured/]);
    await asyncapi.operation("payment.captured").first().click();
    await expect(asyncapi.messageTitle).toHaveText("payment.captured");
    await expect(page).toHaveURL(/#/);
  });

  test("infer undeclared schemas from real envelopes, and show how many were received", async ({
    asyncapi,
    till,
    instance,
  }) => {
    await till.placeOrder("order-431");
    await instance.open("order", "order-431");
    await expect(instance.state("completed")).toHaveAttribute("data-mark", "done");
    await asyncapi.open("payment");
    await asyncapi.operation("order.placed").click();
    await expect(asyncapi.fields).toContainText("required");
    await expect(asyncapi.live).toContainText("received");
    await expect(asyncapi.live).toContainText("Subjects it was received for");
  });

  test("import an external document, list breaking changes between its versions, and name the invalid field of a bad one", async ({
    asyncapi,
  }) => {
    await asyncapi.import("asyncapi: 3.0.0\ninfo: { title: Mail }\nchannels: {}\n", "mail-service");
    await expect(asyncapi.importProblem).toContainText("info");
    await asyncapi.import(MAIL("to, at"), "mail-service");
    await expect(asyncapi.title).toHaveText("Mail");
    await expect(asyncapi.versions).toContainText("1 kept");
    await asyncapi.import(MAIL("to"), "mail-service");
    await expect(asyncapi.changes).toContainText("1 breaking");
    await expect(asyncapi.changes).toContainText("is no longer required");
  });

  test("open an imported document even if the list of documents stops responding", async ({
    asyncapi,
    page,
  }) => {
    await page.route(/asyncapi\.import/, async (route) => {
      await page.route(/asyncapi\.list/, () => {});
      await route.continue();
    });
    await asyncapi.import(MAIL("to"), "mail-without-list");
    await expect(asyncapi.title).toHaveText("Mail");
  });

  test("request another page only when its link is followed", async ({ asyncapi, page }) => {
    const requested: string[] = [];
    page.on("request", (request) => {
      if (request.headers().rsc !== undefined) requested.push(new URL(request.url()).pathname);
    });
    await page.goto("/asyncapi");
    await asyncapi.machine("order").hover();
    await asyncapi.machine("payment").click();
    await expect(asyncapi.valid).toBeVisible();
    expect(requested).toEqual(["/asyncapi/payment"]);
  });

  test("delete an imported document after confirmation, and audit the deletion", async ({
    asyncapi,
    audit,
    page,
  }) => {
    await asyncapi.import(MAIL("to"), "mail-of-old");
    await expect(asyncapi.title).toHaveText("Mail");
    await asyncapi.deleteImport();
    await expect(page).toHaveURL("/asyncapi");
    await expect(asyncapi.machine("order")).toBeVisible();
    await expect(asyncapi.service("mail-of-old")).toHaveCount(0);
    await audit.open();
    await expect(audit.row("mail-of-old").first()).toBeVisible();
  });

  test("can be opened to visitors who are not signed in, and closed again", async ({
    asyncapi,
    page,
    browser,
    testStack,
  }) => {
    const stranger = await (await browser.newContext({ storageState: undefined })).newPage();
    const index = `${testStack.url}/public/asyncapi/index.html`;
    expect((await stranger.goto(index))?.status()).toBe(404);
    await page.goto("/asyncapi");
    await asyncapi.openToPublic.click();
    await expect(asyncapi.publicPages).toBeVisible();
    expect((await stranger.goto(index))?.status()).toBe(200);
    await stranger.getByRole("link", { name: "payment" }).click();
    await expect(stranger.getByRole("heading", { name: "Integration events" })).toBeVisible();
    await asyncapi.closePublic.click();
    await expect(asyncapi.publicPages).toBeHidden();
    expect((await stranger.goto(index))?.status()).toBe(404);
    await stranger.context().close();
  });
});

test.describe("the official AsyncAPI viewer", () => {
  const documents = [
    ["machine", "payment", "payment.captured"],
    ["machine", "fulfil", "xsm.fulfil.START"],
    ["system", "shop", "parcel.scanned"],
  ] as const;
  for (const [kind, name, text] of documents.slice(sized(-1, 0))) {
    test(`shows the document of ${name} without an error`, async ({
      asyncapi,
      page,
      testStack,
    }) => {
      const problems = collectProblems(page, testStack);
      await asyncapi.openViewer(kind, name);
      await expect(asyncapi.viewer).toContainText(text);

      expect(problems).toEqual([]);
    });
  }

  // Unit tests read and render every example; the browser shows a sample, and all of them in a soak run.
  const examples = asyncapiExamples().filter((_example, at) => at % sized(7, 1) === 0);
  for (const { file, text } of examples) {
    const title = /^ {2}title: *['"]?(.*?)['"]?$/m.exec(text)?.[1] ?? "";
    test(`shows the example ${file} without an error`, async ({ asyncapi, page, testStack }) => {
      const problems = collectProblems(page, testStack);
      await asyncapi.import(text, file);
      await expect(asyncapi.title).toHaveText(title);
      await asyncapi.openViewer("import", file);
      await expect(asyncapi.viewer).toContainText(title);
      expect(problems).toEqual([]);
    });
  }

  test("is not loaded by any page other than its own", async ({ page, asyncapi }) => {
    const scripts = async (path: string) => {
      const texts: Promise<string>[] = [];
      page.on("response", (response) => {
        if (response.request().resourceType() === "script") texts.push(response.text());
      });
      await page.goto(path);
      await page.waitForLoadState("networkidle");
      page.removeAllListeners("response");
      return (await Promise.all(texts)).join("");
    };
    for (const path of ["/", "/asyncapi", "/asyncapi/payment", "/asyncapi/-/system/shop"]) {
      expect(await scripts(path)).not.toContain(VIEWER_SCRIPT);
    }
    expect(await scripts("/asyncapi/-/viewer/machine/payment")).toContain(VIEWER_SCRIPT);
    await expect(asyncapi.viewer).toContainText("payment.captured");
  });
});

/** The console error that the browser logs when the viewer's policy blocks an external image in a document. */
const BLOCKED_IMAGE_ERROR = /^Loading the image '.*' violates .* directive: "img-src data:"/;

/** Collect page errors, console errors and responses from other origins. */
function collectProblems(page: Page, { url }: TestStack): string[] {
  const problems: string[] = [];
  page.on("pageerror", (error) => problems.push(error.message));
  page.on("console", (line) => {
    if (line.type() === "error" && !BLOCKED_IMAGE_ERROR.test(line.text()))
      problems.push(line.text());
  });
  page.on("response", (response) => {
    const from = response.url();
    if (from.startsWith("http") && !from.startsWith(url)) problems.push(`loaded ${from}`);
  });
  return problems;
}
