import { expect, it } from "vitest";
import { findFreePort } from "./free-port.ts";

it("findFreePort returns no port twice, and none that the operating system may assign meanwhile", async () => {
  const ports = [];
  for (let count = 0; count < 150; count++) ports.push(await findFreePort());
  expect(new Set(ports).size).toBe(ports.length);
  expect(Math.max(...ports)).toBeLessThan(32_768);
});
