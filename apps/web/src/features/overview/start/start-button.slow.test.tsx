import { cleanup, fireEvent, screen, waitFor } from "@testing-library/react";
import { afterEach, beforeAll, expect, it, vi } from "vitest";
import { renderWithMockServer } from "@/trpc/testing/render-with-mock-server.tsx";
import { StartButton } from "./start-button.tsx";

const push = vi.hoisted(() => vi.fn());
vi.mock("next/navigation", () => ({
  useRouter: () => ({ push }),
  usePathname: () => "/machines",
  useSearchParams: () => new URLSearchParams("start=booking"),
}));

beforeAll(() => {
  HTMLDialogElement.prototype.showModal = function show() {
    this.open = true; // jsdom does not implement `showModal`
  };
});
afterEach(cleanup);

const type = (label: RegExp, value: string) =>
  fireEvent.change(screen.getByLabelText(label), { target: { value } });
const submit = () => screen.getByRole<HTMLButtonElement>("button", { name: "Start" });

it("StartButton prefills the input, requires a reason, shows a validation error at its field, and opens the new instance", async () => {
  renderWithMockServer(<StartButton machineIds={["booking"]} />, {
    "session.me": () => ({ permissions: ["view", "operate"] }),
    "machines.starts": () => [{ takes: "input", example: { value: { amount: 0 } } }],
    "operations.start": ({ data }: { data: string }) =>
      data === "{}"
        ? { outcome: "invalid", field: "data", problem: "amount is missing" }
        : { outcome: "started" },
  });
  const input = await screen.findByLabelText<HTMLTextAreaElement>(/^Input/);
  expect(JSON.parse(input.value)).toEqual({ amount: 0 });
  type(/^Subject/, " b/1 ");
  expect(submit().disabled).toBe(true);
  type(/^Reason/, "a test");
  type(/^Input/, "{}");
  fireEvent.click(submit());
  await screen.findByText("amount is missing.");
  expect(input.getAttribute("aria-invalid")).toBe("true");
  expect(push).not.toHaveBeenCalled();

  type(/^Input/, '{"amount":1}');
  expect(screen.queryByText("amount is missing.")).toBeNull();
  fireEvent.click(submit());
  await waitFor(() => expect(push).toHaveBeenCalledWith("/instances/booking/b%2F1"));
});
