import { act, cleanup, fireEvent, render, screen } from "@testing-library/react";
import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import { FilterInput } from "./filter-input.tsx";

beforeEach(() => void vi.useFakeTimers());
afterEach(() => {
  cleanup();
  vi.useRealTimers();
});

const onChange = vi.fn();
const input = (value: string) => (
  <FilterInput label="Find" placeholder="" className="" value={value} onChange={onChange} />
);
const field = () => screen.getByLabelText<HTMLInputElement>("Find");
const type = (text: string) => fireEvent.change(field(), { target: { value: text } });
const advanceTime = (ms = 250) => act(() => void vi.advanceTimersByTime(ms));

describe("FilterInput", () => {
  beforeEach(() => void onChange.mockClear());

  it("keeps the typed text when the value prop is updated late with an earlier value", () => {
    const { rerender } = render(input(""));
    type("order-4");
    advanceTime();
    expect(onChange).toHaveBeenLastCalledWith("order-4");
    type("order-42");
    rerender(input("order-4")); // the URL updates asynchronously
    expect(field().value).toBe("order-42");
    advanceTime();
    expect(onChange).toHaveBeenLastCalledWith("order-42");
    type("order-421");
    advanceTime();
    rerender(input("order-42"));
    expect(field().value).toBe("order-421");
  });

  it("keeps a trailing space when typing pauses, and calls onChange once", () => {
    const { rerender } = render(input(""));
    type("card ");
    advanceTime();
    rerender(input("card"));
    expect(field().value).toBe("card ");
    for (let again = 0; again < 3; again += 1) {
      rerender(input("card"));
      advanceTime();
    }
    expect(onChange).toHaveBeenCalledTimes(1);
  });

  it("calls onChange even if the parent rerenders faster than the debounce", () => {
    const { rerender } = render(input(""));
    type("card");
    for (let again = 0; again < 5; again += 1) {
      advanceTime(100);
      rerender(input(""));
    }
    expect(onChange).toHaveBeenCalledWith("card");
  });

  it("follows external changes of the value, such as a link, Back or Clear filters", () => {
    const { rerender } = render(input("order-42"));
    type("order-421");
    advanceTime();
    rerender(input("order-421"));
    rerender(input("order-42"));
    expect(field().value).toBe("order-42");
    rerender(input(""));
    expect(field().value).toBe("");
    advanceTime();
    expect(onChange).toHaveBeenCalledTimes(1);
  });
});
