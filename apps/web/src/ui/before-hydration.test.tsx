import { readdirSync, readFileSync } from "node:fs";
import path from "node:path";
import { cleanup, fireEvent, render, screen } from "@testing-library/react";
import { useState } from "react";
import { renderToString } from "react-dom/server";
import { afterEach, describe, expect, it } from "vitest";
import { Button } from "./button.tsx";
import { Checkbox, Select, TextArea, TextField } from "./field.tsx";
import { FilterInput } from "./filter-input.tsx";

afterEach(cleanup);

function Form() {
  const [text, setText] = useState("sample");
  return (
    <form>
      <TextField label="Held" value={text} onChange={(event) => setText(event.target.value)} />
      <TextArea label="Long" value={text} onChange={(event) => setText(event.target.value)} />
      <Select label="Choice" value="a" onChange={() => {}}>
        <option value="a">A</option>
      </Select>
      <Checkbox label="Box" checked={false} onChange={() => {}} />
      <FilterInput label="Find" value="" onChange={() => {}} placeholder="" className="" />
      <TextField label="Own" name="own" />
      <Button type="submit">Send</Button>
      <Button>Act</Button>
    </form>
  );
}

/** Render the form to server markup in the document, without hydrating it. */
function renderOnServer(): HTMLElement {
  const container = document.createElement("div");
  container.innerHTML = renderToString(<Form />);
  document.body.append(container);
  return container;
}

const takesInput = (name: string) => {
  const field = screen.getByLabelText<HTMLInputElement>(name);
  return !(field.disabled || field.readOnly);
};
/** Files whose native form fields are never server-rendered, because they open only on user action. */
const CLIENT_ONLY_FILES = [
  "shell/palette/palette.tsx",
  "instance/actions/action-fields.tsx",
  "dead-letters/components/cause-assignee-and-notes.tsx",
];
/** The source files in a folder that contain a native form field. */
function withFields(folder: string): readonly string[] {
  return readdirSync(folder, { recursive: true, encoding: "utf8" })
    .filter((file) => file.endsWith(".tsx") && !file.endsWith(".test.tsx"))
    .filter((file) =>
      /<(?:input|select|textarea)\b/.test(readFileSync(path.join(folder, file), "utf8")),
    );
}
const CONTROLLED_FIELDS = ["Held", "Long", "Choice", "Box", "Find"];

describe("a page before hydration", () => {
  it("disables controlled fields and the submit button", () => {
    const container = renderOnServer();
    expect(CONTROLLED_FIELDS.filter(takesInput)).toEqual([]);
    expect(takesInput("Own")).toBe(true); // password managers fill uncontrolled fields as soon as they appear
    expect(screen.getByRole<HTMLButtonElement>("button", { name: "Send" }).disabled).toBe(true);
    container.remove();
  });

  it("has no server-rendered form field, in any feature, that accepts input before hydration", () => {
    const features = path.resolve(import.meta.dirname, "../features");
    const waitsForHydration = (file: string) =>
      readFileSync(path.join(features, file), "utf8").includes("useHydrated()");
    expect(
      withFields(features)
        .filter((file) => !waitsForHydration(file))
        .sort(),
    ).toEqual([...CLIENT_ONLY_FILES].sort());
  });

  it("enables all controls after hydration", () => {
    const container = renderOnServer();
    render(<Form />, { container, hydrate: true });
    expect(CONTROLLED_FIELDS.filter((name) => !takesInput(name))).toEqual([]);
    expect(screen.getByRole<HTMLButtonElement>("button", { name: "Send" }).disabled).toBe(false);
    fireEvent.change(screen.getByLabelText("Held"), { target: { value: "typed" } });
    expect(screen.getByLabelText<HTMLTextAreaElement>("Long").value).toBe("typed");
    container.remove();
  });
});
