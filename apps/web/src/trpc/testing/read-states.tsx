import { cleanup, fireEvent, screen } from "@testing-library/react";
import type { ReactElement } from "react";
import { afterEach, expect, it } from "vitest";
import {
  type Answers,
  NEVER_RESPONDS,
  refusal,
  renderWithMockServer,
} from "./render-with-mock-server.tsx";

/** Describes a page that shows one query, as seen by a user with full access. */
export interface ReadPage {
  readonly page: ReactElement;
  /** The query's procedure path. */
  readonly path: string;
  /** The noun that starts the page's error title, "… could not be loaded". */
  readonly unreadable: string;
  /** The sentence in the page's error that warns that data may still exist. */
  readonly consequence: string;
  /** A mock response to the query; `shown` is a text that the page displays only for that response. */
  readonly answer: unknown;
  readonly shown: string;
  /** Responses to the page's other queries. */
  readonly others?: Answers;
  /** An empty response, and the page's empty-state text. */
  readonly none?: { readonly answer: unknown; readonly words: string };
}

const ADMIN = { role: "admin", permissions: ["view", "administer"] };
const FAILURE = "the database did not answer";
const fail = () => {
  throw refusal("INTERNAL_SERVER_ERROR", FAILURE);
};

/** Tests the states of a page's query: loading, failed, stale and empty. */
export function testReadStates(read: ReadPage): void {
  const { page, path, shown, none } = read;
  const draw = (answer: () => unknown) =>
    renderWithMockServer(page, { "session.me": () => ADMIN, ...read.others, [path]: answer });
  const expectNoList = () => {
    expect(screen.queryByText(shown)).toBeNull();
    if (none) expect(screen.queryByText(none.words)).toBeNull();
  };

  afterEach(cleanup);

  it("shows a loading state, and no empty state, until the server responds", async () => {
    draw(() => NEVER_RESPONDS);
    const reading = await screen.findByText(/^Loading /);
    expect(reading.closest("[aria-busy=true]")).not.toBeNull();
    expectNoList();
  });

  it("shows an error instead of an empty list, and retries on request", async () => {
    let answer: () => unknown = fail;
    draw(() => answer());
    const alert = await screen.findByRole("alert");
    expect(alert.textContent).toContain(`${read.unreadable} could not be loaded`);
    expect(alert.textContent).toContain(`The database did not answer. ${read.consequence}`);
    expectNoList();

    answer = () => read.answer;
    fireEvent.click(screen.getByRole("button", { name: "Try again" }));
    expect(await screen.findByText(shown)).toBeDefined();
    expect(screen.queryByText(/could not be loaded/)).toBeNull();
  });

  it("keeps its data under a warning when a refetch fails", async () => {
    let answer: () => unknown = () => read.answer;
    const { readAgain } = draw(() => answer());
    await screen.findByText(shown);

    answer = fail;
    await readAgain();
    expect((await screen.findByText(FAILURE)).closest("[role=alert]")).not.toBeNull();
    expect(screen.getByText(shown)).toBeDefined();
  });

  if (none) {
    it("shows the empty state for an empty response", async () => {
      draw(() => none.answer);
      expect(await screen.findByText(none.words)).toBeDefined();
      expect(screen.queryByText(/could not be loaded/)).toBeNull();
    });
  }
}

/** Tests that a page shows the reason, not an empty list, if the server forbids its query. */
export function testRefusedRead({ page, path, none, shown }: ReadPage): void {
  it("shows a permission error instead of an empty list", async () => {
    renderWithMockServer(page, {
      "session.me": () => ({ role: "viewer", permissions: ["view"] }),
      [path]: () => {
        throw refusal("FORBIDDEN", "the role 'viewer' may not do this");
      },
    });
    expect((await screen.findByRole("alert")).textContent).toContain(
      "The role 'viewer' may not do this",
    );
    expect(screen.queryByText(shown)).toBeNull();
    if (none) expect(screen.queryByText(none.words)).toBeNull();
  });
}
