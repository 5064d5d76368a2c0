import type { Page } from "@playwright/test";
import { sized } from "../../packages/core/src/testing/fixtures/soak.ts";
import { expect, test } from "../fixtures/test.ts";

const SUBJECT = "order-4790";

/**
 * A browser script that lists the reasons why the page's chart is clipped or illegible. It is a string because these
 * files have no DOM types.
 */
const FAULTS = `(() => {
  const chart = document.querySelector(".chart-drawing");
  const viewport = chart?.querySelector(".react-flow__viewport");
  if (!viewport?.querySelector(".arrow-label")) return ["nothing is drawn"];
  const canvas = chart.getBoundingClientRect();
  const zoom = new DOMMatrix(getComputedStyle(viewport).transform).a;
  const parts = [...chart.querySelectorAll(".placed-leaf, .arrow-label, .react-flow__panel")]
    .map((element) => ({ name: element.textContent, box: element.getBoundingClientRect() }));
  const drawn = [...viewport.querySelectorAll(".placed-leaf")].map((element) => element.getBoundingClientRect());
  const span = Math.max(...drawn.map(({ right }) => right)) - Math.min(...drawn.map(({ left }) => left));
  const meet = (a, b) => a.left < b.right - 1 && b.left < a.right - 1 && a.top < b.bottom - 1 && b.top < a.bottom - 1;
  const isOutside = ({ left, right, top, bottom }) =>
    left < canvas.left || right > canvas.right || top < canvas.top || bottom > Math.min(canvas.bottom, innerHeight);
  return [
    ...(zoom < 1 ? ["the zoom is " + zoom] : []),
    ...(span < 0.7 * canvas.width ? ["the sides are empty"] : []),
    ...parts.filter(({ box }) => isOutside(box)).map(({ name }) => name + " is out of view"),
    ...parts.flatMap((one, at) =>
      parts.slice(at + 1).filter(({ box }) => meet(one.box, box)).map(({ name }) => one.name + " overlaps " + name)),
    ...[...viewport.querySelectorAll("span.truncate")]
      .filter((name) => name.scrollWidth > name.clientWidth).map((name) => name.textContent + " is cut"),
  ];
})()`;

async function expectLegible(page: Page, path: string): Promise<void> {
  await page.goto(path);
  await expect.poll(() => page.evaluate(FAULTS), { message: path }).toEqual([]);
}

test.use({ viewport: { width: 1440, height: 900 } });

test("every chart of the example shop is legible and fully visible, and the subject page shows the machine that blocks a stuck order", async ({
  page,
  instance,
  subject,
  till,
  world,
  commandLine,
}) => {
  test.slow(); // the test opens up to 14 pages
  await till.startSaga("order-4791");
  await expectLegible(page, "/machines/fulfil?view=statechart");
  await instance.openStatechart("fulfil", "order-4791");
  await expect(instance.state("completed")).toHaveAttribute("data-mark", "done");
  await expectLegible(page, "/instances/fulfil/order-4791?view=statechart");
  await expectLegible(page, "/subjects/order-4791?view=statechart");

  await world.change({ card: { down: true } });
  try {
    await till.placeOrder(SUBJECT);
    await page.goto(`/subjects/${SUBJECT}`);
    await expect(subject.dryRun).toBeVisible({ timeout: 60_000 });
    await page.reload(); // an open page stays on its tab when the root cause moves
    await expect(instance.chart).toHaveAccessibleName("Chart payment");
    await expect(instance.tokens).toHaveAttribute("data-state", "capturing");
    await instance.conversation.click();
    await expect(page.getByRole("region", { name: "Graph" })).toContainText("placed");
    // The soak opens each chart on each page. Other runs open each chart and each page once.
    for (const [at, machine] of ["order", "payment", "warehouse"].entries()) {
      const paths = [
        `/subjects/${SUBJECT}?machine=${machine}`,
        `/instances/${machine}/${SUBJECT}`,
        `/machines/${machine}`,
      ];
      for (const path of sized(paths.slice(at, at + 1), paths)) await expectLegible(page, path);
    }
  } finally {
    await world.change({ card: { down: false } });
    await commandLine.resolveLetters("a test's own");
  }
});
