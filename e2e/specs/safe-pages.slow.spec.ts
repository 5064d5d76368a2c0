import { readdirSync, readFileSync } from "node:fs";
import path from "node:path";
import { expect, test } from "../fixtures/test.ts";
import { ROOT } from "../fixtures/test-stack.ts";

const STATIC = path.join(ROOT, "apps/web/.next/static");
/** Matches code that reads or declares a setting, but not a setting's name in a user-facing sentence. */
const SETTING_IN_CODE = /[.[{,"'`]SAGASCOPE_[A-Z_]+|SAGASCOPE_[A-Z_]+["'`]?\s*[:=\]]/;

test("pages have a content security policy that allows only the console's own scripts and forbids framing", async ({
  page,
}) => {
  const [one, other] = [await page.goto("/instances"), await page.goto("/instances")];
  const policies = [one, other].map((answer) => answer?.headers()["content-security-policy"] ?? "");
  expect(policies[0]).toMatch(/script-src 'self' 'nonce-[^']+' 'strict-dynamic'(;|$)/);
  expect(policies[0]).not.toBe(policies[1]);
  expect(one?.headers()["x-frame-options"]).toBe("DENY");
  expect(one?.headers()["x-content-type-options"]).toBe("nosniff");
  await page.evaluate(`
    const box = document.createElement("div");
    box.innerHTML = "<img src=x onerror='window.__pwned=1'>";
    document.body.append(box)`);
  await expect
    .poll(() => page.evaluate("document.querySelector('img[src=x]').complete"))
    .toBe(true);
  expect(await page.evaluate("'__pwned' in window")).toBe(false);
});

test("the session cookie is HttpOnly and SameSite=Lax", async ({ page, context }) => {
  await page.goto("/instances");
  const cookies = (await context.cookies()).filter(({ name }) => name.includes("session"));
  expect(cookies.length).toBeGreaterThan(0);
  for (const { httpOnly, sameSite } of cookies) {
    expect(httpOnly).toBe(true);
    expect(sameSite).toBe("Lax");
  }
  expect(await page.evaluate("document.cookie")).not.toContain("session");
});

test("a link opened with an invalid session leads to the sign-in page, which keeps the link", async ({
  page,
  context,
}) => {
  const cookies = await context.cookies();
  await context.addCookies(cookies.map((cookie) => ({ ...cookie, value: "expired.signature" })));
  await page.goto("/instances?machine=order");
  await expect(page.getByLabel("Password")).toBeVisible();
  expect(new URL(page.url()).searchParams.get("next")).toBe("/instances?machine=order");
});

test("the sign-in form never puts the password in a URL when its scripts have not loaded", async ({
  browser,
  baseURL,
}) => {
  const nobody = { cookies: [], origins: [] };
  const context = await browser.newContext({ baseURL: baseURL ?? "", storageState: nobody });
  const page = await context.newPage();
  await page.route("**/*.js", (route) => route.abort());
  const asked: string[] = [];
  await page.goto("/sign-in");
  page.on("request", (request) => asked.push(request.url()));
  await page.getByLabel("E-mail").fill("mara@example.com");
  await page.getByLabel("Password").fill("a long secret of hers");
  await page.getByLabel("Password").press("Enter");
  await expect(page.getByRole("button", { name: "Sign in" })).toBeDisabled();
  await page.evaluate("document.forms[0].submit()"); // bypass the disabled button; the form itself must use POST
  await page.waitForLoadState();
  expect(asked.join(" ")).not.toContain("secret");
  expect(page.url()).not.toContain("?");
  await context.close();
});

test("no script or style sheet sent to browsers contains a secret or server-only code", async ({
  testStack,
}) => {
  const secrets = ["auth.secret", "seal.keys", "ingest.token"].map((file) =>
    readFileSync(path.join(testStack.dataDir, file), "utf8").trim(),
  );
  const keys = secrets.flatMap((text) => text.split(/[,:]/)).filter((part) => part.length >= 16);
  const { databaseUrl } = JSON.parse(
    readFileSync(path.join(testStack.dataDir, "running.json"), "utf8"),
  );
  const { password } = new URL(databaseUrl);
  const ours = ["INSERT INTO sagascope", "BETTER_AUTH_SECRET", "DATABASE_URL", "node:crypto"];
  const files = readdirSync(STATIC, { recursive: true, encoding: "utf8" }).filter((file) =>
    /\.(js|css|json|map)$/.test(file),
  );
  expect(files.length).toBeGreaterThan(10);
  expect(keys.length).toBeGreaterThanOrEqual(3);
  const maps = files.filter((file) => file.endsWith(".map")); // the bundler may leave an empty source map
  for (const file of maps) {
    const { sources, sections } = JSON.parse(readFileSync(path.join(STATIC, file), "utf8"));
    expect({ sources, sections }, file).toEqual({ sources: [], sections: [] });
  }
  for (const file of files) {
    const text = readFileSync(path.join(STATIC, file), "utf8");
    const found = [...keys, ...(password ? [password] : []), ...ours].filter((secret) =>
      text.includes(secret),
    );
    expect(found, file).toEqual([]);
    expect(SETTING_IN_CODE.exec(text)?.[0], file).toBeUndefined();
  }
});
