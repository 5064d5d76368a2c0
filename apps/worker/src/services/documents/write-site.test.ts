import * as fs from "node:fs";
import os from "node:os";
import path from "node:path";
import { docsSite } from "@sagascope/core/internal";
import { beforeEach, expect, it } from "vitest";
import { writeSite } from "./write-site.ts";

const FRAUD = ["machine/fraud.html", "machine/fraud.json", "machine/fraud.yaml"];

let cwd: string;
beforeEach(() => {
  cwd = fs.mkdtempSync(path.join(os.tmpdir(), "sagascope-site-"));
  return () => fs.rmSync(cwd, { recursive: true });
});

const siteOf = (...names: string[]) =>
  docsSite(
    names.map((name) => ({
      kind: "machine",
      name,
      document: { info: { title: name }, "x-sagascope-format": 3 },
    })),
  );
const generate = (...names: string[]) => writeSite("site", cwd, siteOf(...names));
const at = (file: string) => path.join(cwd, "site", file);
const change = (file: string, edit: (text: string) => string) =>
  fs.writeFileSync(at(file), edit(fs.readFileSync(at(file), "utf8")));
const listed = () => fs.readdirSync(at("machine")).sort();

it("removes the files of a deleted machine, and no others", async () => {
  await generate("order", "fraud");
  fs.copyFileSync(at("machine/fraud.html"), at("machine/copy.html"));
  for (const file of ["CNAME", "machine/notes.html", "machine/notes.json", "machine/fraud.png"])
    fs.writeFileSync(at(file), "mine");
  fs.mkdirSync(at("machine/folder.html"));
  expect(await generate("order")).toEqual({ removed: FRAUD, kept: [] });
  expect(listed().join(" ")).toBe(
    "copy.html folder.html fraud.png notes.html notes.json order.html order.json order.yaml",
  );
  expect(fs.existsSync(at("CNAME"))).toBe(true);
  expect(await generate("order")).toEqual({ removed: [], kept: [] });
});

it.each(FRAUD)("keeps an edited %s, and reports it each time", async (file) => {
  await generate("order", "fraud");
  change(file, (text) => `${text}\n# my note\n`);
  for (const _run of [1, 2]) expect((await generate("order")).kept).toContain(file);
  expect(fs.readFileSync(at(file), "utf8")).toContain("my note");
});

it.each([
  ["damaged", (text: string) => text.slice(0, -30)],
  ["missing", (text: string) => text.replace(/<!--.*-->\n/, "")],
])("keeps a page whose checksums are %s, with its documents", async (_, edit) => {
  await generate("fraud");
  change("machine/fraud.html", edit);
  expect(await generate()).toEqual({ removed: [], kept: FRAUD });
});

it("reports a page that a minifier has rewritten", async () => {
  await generate("fraud");
  change("machine/fraud.html", (text) => text.replace(/"|<!--.*/g, ""));
  expect(await generate()).toEqual({ removed: [], kept: FRAUD });
});

it("removes files whose line endings a checkout has changed", async () => {
  await generate("fraud");
  for (const file of FRAUD) change(file, (text) => `\uFEFF${text.replaceAll("\n", "\r\n")}`);
  expect(await generate()).toEqual({ removed: FRAUD, kept: [] });
});

it("removes neither a symbolic link nor what it leads to", async () => {
  await generate("fraud");
  const elsewhere = path.join(cwd, "elsewhere");
  fs.renameSync(at("machine"), elsewhere);
  fs.symlinkSync(elsewhere, at("machine"));
  expect(await generate()).toEqual({ removed: [], kept: FRAUD });

  fs.unlinkSync(at("machine"));
  fs.mkdirSync(at("machine"));
  for (const name of fs.readdirSync(elsewhere))
    fs.symlinkSync(path.join(elsewhere, name), at(`machine/${name}`));
  fs.symlinkSync(path.join(cwd, "missing"), at("machine/broken.html"));
  expect(await generate()).toEqual({ removed: [], kept: FRAUD });
  expect([listed().length, fs.readdirSync(elsewhere).length]).toEqual([4, 3]);
});
