import { expect, it } from "vitest";
import { keyOfChild, ownSubject, readShare, shareOf } from "./share.ts";

it.each([
  ["21", -973932308],
  ["foobar", -790332482],
  ["a-little-bit-long-string", -985981536],
  ["a-little-bit-longer-string", -1486304829],
  ["abc", 479470107],
])("places '%s' as Kafka's Java producer does", (subject, murmur2) => {
  expect(shareOf(subject, 2 ** 31)).toBe((murmur2 & 0x7fffffff) + 1);
});

it.each(["0/4", "5/4", "1/17", "1", "1/4 ", "-1/4", "1.5/4", "", 1, null])(
  "does not read %j as a share",
  (text) => expect(readShare(text)).toBeUndefined(),
);

it("gives a child a subject of its parent's share, from which its key can be read", () => {
  const key = "order/o-1/pay/1";
  const subjects = [1, 2, 3, 4].map((index) => ownSubject({ index, count: 4 }, key));
  expect(subjects.map((subject) => shareOf(subject, 4))).toEqual([1, 2, 3, 4]);
  expect(subjects.map(keyOfChild)).toEqual([key, key, key, key]);
  expect(subjects).toEqual([`${key}~4`, key, `${key}~5`, `${key}~8`]);
  expect(ownSubject(undefined, key)).toBe(key);
});
