import { cleanup, render, screen } from "@testing-library/react";
import { afterEach, describe, expect, it } from "vitest";
import { FilterBar } from "./filter-bar.tsx";

afterEach(cleanup);

const url = { get: () => undefined, set: () => undefined };
const drawWith = (moreActors: boolean) =>
  render(
    <FilterBar
      filter={{}}
      url={url}
      facets={{ actors: ["jonas", "mara"], moreActors, actions: ["replay"], moreActions: false }}
      onClear={undefined}
    />,
  );
const optionsOf = (name: string) =>
  [...screen.getByRole("combobox", { name }).querySelectorAll("option")].map(
    ({ textContent, disabled }) => (disabled ? `(${textContent})` : textContent),
  );

describe("audit FilterBar", () => {
  it("ends a truncated actor list with a disabled option saying that more actors exist", () => {
    drawWith(true);
    expect(optionsOf("Actor")).toEqual([
      ...["Any actor", "jonas", "mara", "(the first 2 actors; there are more)"],
    ]);
  });

  it("adds no 'there are more' option when the actor list is complete", () => {
    drawWith(false);
    expect(optionsOf("Actor")).toEqual(["Any actor", "jonas", "mara"]);
  });
});
