import { readdirSync, readFileSync } from "node:fs";
import path from "node:path";
import { act, cleanup, fireEvent, screen } from "@testing-library/react";
import { afterEach, describe, expect, it, vi } from "vitest";
import { renderWithMockServer } from "./testing/render-with-mock-server.tsx";
import { useMutation } from "./use-mutation.ts";

afterEach(() => {
  fireEvent.input(document.body); // ends the watch for a repetition, which would outlive the test
  cleanup();
});

/** A form that takes no precautions of its own. */
function Form({ send }: { readonly send: (name: string) => Promise<unknown> }) {
  const { mutate, reset, status } = useMutation({ mutationFn: (name: string) => send(name) });
  return (
    <form
      onSubmit={(event) => {
        event.preventDefault();
        mutate("a");
      }}
    >
      <input aria-label="Name" />
      <button type="submit">Send a</button>
      <button type="button" onClick={() => mutate("b")}>
        Send b
      </button>
      <button type="button" onClick={reset}>
        Reset
      </button>
      <output>{status}</output>
    </form>
  );
}

function draw(answer: () => Promise<unknown>): () => Promise<readonly string[]> {
  const send = vi.fn((_name: string) => answer());
  renderWithMockServer(<Form send={send} />, {});
  return async () => {
    await act(async () => {});
    return send.mock.calls.flat();
  };
}

const click = (name: string, detail = 1) => fireEvent.click(screen.getByText(name), { detail });

/** Presses Enter at a time. jsdom does not submit a form by itself. */
function pressEnter(timeStamp: number, repeat = false): void {
  const field = screen.getByLabelText<HTMLInputElement>("Name");
  const fire = (target: Element, event: Event) =>
    fireEvent(target, Object.defineProperty(event, "timeStamp", { value: timeStamp }));
  const init = { bubbles: true, cancelable: true };
  if (fire(field, new KeyboardEvent("keydown", { ...init, key: "Enter", repeat })))
    fire(field.form ?? field, new Event("submit", init));
}

const never = () => new Promise(() => {});

describe("useMutation", () => {
  it("does not repeat a request that is in flight, but sends a different one", async () => {
    const sent = draw(never);
    for (const name of ["Send a", "Send a", "Send b", "Send b"]) click(name);
    expect(await sent()).toEqual(["a", "b"]);
  });

  it("sends the same request again after a reset", async () => {
    const sent = draw(never);
    for (const name of ["Send a", "Reset", "Send a"]) click(name);
    expect(await sent()).toEqual(["a", "a"]);
  });

  it.each([
    ["success", () => Promise.resolve()],
    ["error", () => Promise.reject(new Error("refused"))],
  ])("drops the rest of a double click after a quick %s, on any button", async (status, answer) => {
    const sent = draw(answer);
    click("Send a");
    await screen.findByText(status);
    click("Send a", 2);
    click("Send b", 3);
    expect(await sent()).toEqual(["a"]);
    click("Send a");
    expect(await sent()).toEqual(["a", "a"]);
  });

  it("drops Enter that is pressed twice or held, but not one that is pressed later", async () => {
    const sent = draw(() => Promise.resolve());
    pressEnter(1_000);
    await screen.findByText("success");
    pressEnter(1_200);
    pressEnter(1_900, true);
    expect(await sent()).toEqual(["a"]);
    pressEnter(2_000);
    expect(await sent()).toEqual(["a", "a"]);
  });

  it("accepts a quick Enter after other input", async () => {
    const sent = draw(() => Promise.resolve());
    pressEnter(1_000);
    await screen.findByText("success");
    fireEvent.keyDown(document.body, { key: "Tab" });
    pressEnter(1_200);
    expect(await sent()).toEqual(["a", "a"]);
  });
});

describe("the console's browser code", () => {
  const root = path.join(import.meta.dirname, "..");
  const sources = readdirSync(root, { recursive: true, encoding: "utf8" })
    .map((file) => file.replaceAll(path.sep, "/"))
    .filter(
      (file) =>
        /\.tsx?$/.test(file) && !/^server\/|^instrumentation|\.test\.|\/testing\//.test(file),
    )
    .map((file) => ({ file, text: readFileSync(path.join(root, file), "utf8") }));
  const filesWith = (pattern: RegExp): string[] =>
    sources.filter(({ text }) => pattern.test(text)).map(({ file }) => file);

  it("takes useMutation from TanStack only in the guarded hook", () => {
    expect(
      filesWith(/\b(useMutation|MutationObserver)\b[^;]*from "@tanstack\/react-query"/),
    ).toEqual(["trpc/use-mutation.ts"]);
  });

  it("sends no change outside the guarded hook", () => {
    const senders = filesWith(
      /\b(useTRPCClient|callAuth|fetchWithin|fetch)\b(<[^(]*>)?\(|"use server"|\b(signIn|signInWithCode|signOut|redirectToSso|register)\(|<form[^>]* action=/,
    );
    const guarded = filesWith(/\/use-mutation\.ts"/);
    // Add a file here only if it just reads, or if it is called only as a `mutationFn`.
    expect(senders.filter((file) => !guarded.includes(file)).toSorted()).toEqual([
      "features/chart-drawing/export/embed-fonts.ts",
      "features/conversation/use-envelope-activity.ts",
      "features/conversation/use-skeleton.ts",
      "features/shell/failed-page.tsx",
      "features/sign-in/sign-in.ts",
      "features/sign-in/welcome-form.tsx",
      "lib/auth-call.ts",
      "lib/fetch-within.ts",
      "trpc/react.tsx",
    ]);
  });
});
