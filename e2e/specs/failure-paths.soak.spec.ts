import { expect, test } from "../fixtures/test.ts";

test("the machine page lists the ways in which a saga can fail, and highlights the selected one on the chart", async ({
  page,
}) => {
  await page.goto("/machines/fulfil");
  const findings = page.getByRole("region", { name: "Failure paths" });
  await expect(findings).toContainText("complete search");

  const finding = findings.getByRole("button", {
    name: /The effect of 'charge' is not compensated/,
  });
  await expect(finding).toHaveCount(0);
  await findings
    .getByRole("button", { name: /^Show the findings that end in a dead letter/ })
    .click();
  await finding.click();
  await expect(findings).toContainText("'compensate_charge' fails");
  await page.reload();
  await expect(finding).toBeVisible();

  const chart = page.getByRole("region", { name: "Failure path", exact: true });
  const state = (path: string) => chart.locator(`button[data-state="${path}"]`);
  await expect(state("compensating.charge")).toHaveAttribute("data-mark", "visited");
  await expect(state("compensating.reserve")).toHaveAttribute("data-mark", "rest");

  await chart.getByRole("button", { name: "Show figures" }).click();
  await expect(page.getByRole("region", { name: "Diagram" })).toBeVisible();
});
