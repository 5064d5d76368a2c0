import { ADMIN } from "../fixtures/people.ts";
import { expect, test } from "../fixtures/test.ts";
import { adminSession } from "../fixtures/test-stack.ts";
import { accountPages } from "../pages/account-pages.ts";

test.describe("first start", () => {
  test("sends a visitor who is not signed in to the sign-in page", async ({ page, account }) => {
    await page.goto("/dead-letters?state=open");
    await expect(account.signInTitle).toBeVisible();
    expect(new URL(page.url()).searchParams.get("next")).toBe("/dead-letters?state=open");
  });

  test("creates the first admin through the one-time link, which then stops working", async ({
    page,
    browser,
    account,
    shell,
    testStack,
  }) => {
    await page.goto(testStack.welcomeUrl);
    await expect(account.welcomeTitle).toBeVisible();
    await account.createAdmin(ADMIN);
    await expect(shell.person).toContainText(ADMIN.name);

    const stranger = await browser.newPage();
    await stranger.goto(testStack.welcomeUrl);
    await expect(accountPages(stranger).usedTitle).toBeVisible();
    const again = await stranger.request.post("/api/trpc/welcome.createAdmin", {
      headers: { origin: testStack.url },
      data: { json: { ...tokenOf(testStack.welcomeUrl), ...ADMIN, email: "mallory@example.com" } },
    });
    expect(again.status()).toBe(403);
    await stranger.close();
  });

  test("signs in and returns to the requested page, rejects a wrong password, and signs out", async ({
    page,
    account,
    shell,
    testStack,
  }) => {
    await page.goto("/instances");
    await account.signIn({ ...ADMIN, password: "the difference engine" });
    await expect(account.refusal).toBeVisible();
    await account.signIn(ADMIN);
    await expect(shell.currentPlace).toHaveText(/Instances/);

    await shell.signOut();
    await expect(account.signInTitle).toBeVisible();
    await page.goto("/instances");
    await expect(account.signInTitle).toBeVisible();

    await account.signIn(ADMIN);
    await expect(shell.currentPlace).toHaveText(/Instances/);
    await page.context().storageState({ path: adminSession(testStack.dataDir) });
  });
});

function tokenOf(welcomeUrl: string): { readonly token: string | null } {
  return { token: new URL(welcomeUrl).searchParams.get("token") };
}
