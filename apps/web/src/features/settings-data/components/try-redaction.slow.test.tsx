import { cleanup, fireEvent, screen } from "@testing-library/react";
import { afterEach, describe, expect, it } from "vitest";
import {
  NEVER_RESPONDS,
  refusal,
  renderWithMockServer,
} from "@/trpc/testing/render-with-mock-server.tsx";
import { TryRedaction } from "./try-redaction.tsx";

const PATH = "settings.previewRedaction";
const RULES = {
  "settings.redactionRules": () => [
    { project: "shop", machineId: undefined, settings: {}, registeredAt: new Date(0) },
    { project: "shop", machineId: "order", settings: {}, registeredAt: new Date(0) },
  ],
};
const NOTHING = "Nothing is masked.";
const show = () => screen.getByRole<HTMLButtonElement>("button", { name: "Show what is masked" });
const preview = (masked: readonly object[]) => ({ text: '{"email":"[masked]"}', masked });

afterEach(cleanup);

describe("TryRedaction", () => {
  it("requests a redaction preview only on click, and only one at a time", async () => {
    const { callsOf } = renderWithMockServer(<TryRedaction />, {
      ...RULES,
      [PATH]: () => NEVER_RESPONDS,
    });
    expect(screen.getByText("No preview yet.")).toBeDefined();
    expect(callsOf(PATH)).toEqual([]);

    fireEvent.click(show());
    await expect.poll(() => show().disabled).toBe(true);
    expect(callsOf(PATH)).toHaveLength(1);
    expect(screen.queryByText(NOTHING)).toBeNull();
  });

  it.each([
    ["BAD_REQUEST", "this is no JSON"],
    ["FORBIDDEN", "the role 'clerk' may not do this"],
  ] as const)(
    "shows a %s error instead of 'Nothing is masked' when the redaction preview fails",
    async (code, why) => {
      renderWithMockServer(<TryRedaction />, {
        ...RULES,
        [PATH]: () => {
          throw refusal(code, why);
        },
      });
      fireEvent.click(show());
      expect((await screen.findByText(why)).getAttribute("role")).toBe("alert");
      expect(screen.queryByText(NOTHING)).toBeNull();
      expect(show().disabled).toBe(false);
    },
  );

  it("lists each masked field with its reason, or reports that there are none", async () => {
    const answers = [preview([{ path: "/email", by: "key" }]), preview([])];
    renderWithMockServer(<TryRedaction />, { ...RULES, [PATH]: () => answers.shift() });
    fireEvent.click(show());
    await screen.findByText("/email");
    expect(screen.getByText("by its name")).toBeDefined();
    expect(screen.getByText("1 part masked")).toBeDefined();

    fireEvent.click(show());
    await screen.findByText(NOTHING);
    expect(screen.queryByText("/email")).toBeNull();
  });

  it("previews with the selected rule set: rules typed in the form, the shared rules or a machine's rules", async () => {
    const { callsOf } = renderWithMockServer(<TryRedaction />, {
      ...RULES,
      [PATH]: () => preview([]),
    });
    const choose = (value: string) =>
      fireEvent.change(screen.getByLabelText("Rule set"), { target: { value } });
    fireEvent.change(screen.getByLabelText(/^Mask these names/), {
      target: { value: "lot, bin," },
    });
    await screen.findByText("Rules of order");
    for (const value of ["typed", "shared", "machine order"]) {
      choose(value);
      await expect.poll(() => show().disabled).toBe(false);
      fireEvent.click(show());
      await screen.findByText(NOTHING);
    }
    expect(screen.queryByLabelText(/^Mask these names/)).toBeNull();
    const asked = callsOf(PATH).map(({ input }) => (input as { readonly by: unknown }).by);
    expect(asked).toEqual([
      { kind: "typed", extraKeys: ["lot", "bin"], allowedKeys: [], emails: true },
      { kind: "shared" },
      { kind: "machine", machineId: "order" },
    ]);
  });
});
