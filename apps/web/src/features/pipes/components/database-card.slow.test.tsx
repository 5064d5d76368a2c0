import { renderToStaticMarkup } from "react-dom/server";
import { describe, expect, it } from "vitest";
import { DatabaseCard } from "./database-card.tsx";

const MB = 1_000_000;

describe("the database card", () => {
  it.each([
    [300 * MB, "+300 MB per day"],
    [-2 * MB, "−2.0 MB per day"],
    [null, "shown once workers have run for a day"],
  ])("shows the size, and a daily growth of %s", (bytesPerDay, text) => {
    const html = renderToStaticMarkup(<DatabaseCard size={{ bytes: 5_000 * MB, bytesPerDay }} />);
    expect(html).toContain("5.0 GB");
    expect(html).toContain(text);
  });
});
