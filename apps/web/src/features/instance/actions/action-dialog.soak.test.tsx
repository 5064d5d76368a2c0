import { defineSaga } from "@sagascope/core";
import { parseChart } from "@sagascope/core/charts";
import { act, cleanup, fireEvent, screen, waitFor, within } from "@testing-library/react";
import { useState } from "react";
import { afterEach, beforeAll, describe, expect, it, vi } from "vitest";
import type { ActionKind } from "@/components/command/actions.ts";
import { renderWithMockServer } from "@/trpc/testing/render-with-mock-server.tsx";
import { buildMoment } from "../build-moment.ts";
import type { Moment } from "../instance.ts";
import { makeDrawnChart, makeInstance, makeStep } from "../testing/make-instance.ts";
import { ActionDialog } from "./action-dialog.tsx";

// jsdom does not implement modal dialogs.
beforeAll(() => {
  HTMLDialogElement.prototype.showModal = function show() {
    this.open = true;
  };
});
afterEach(cleanup);

vi.setConfig({ testTimeout: 60_000 }); // allow for slow machines

const CHART = parseChart({
  id: "fulfil",
  initial: "idle",
  states: { idle: { on: { PAY: "paid", "*": "odd" } }, paid: {}, odd: {} },
});
const MOMENT: Moment = buildMoment(
  makeInstance({ states: ["idle"] }),
  makeDrawnChart({ chart: CHART }),
  { steps: [makeStep(1, { states: ["idle"] })] },
  undefined,
);

const report = (dryRun: boolean) => ({
  kind: "send",
  dryRun,
  outcome: "processed",
  refusals: [],
  warnings: [],
  checks: [],
  transitions: [],
  effects: [],
  publications: [],
  timers: [],
  contextChanges: [],
  moved: [],
  branches: [],
  resolves: [],
  ended: { calls: [], timers: [] },
  kept: { calls: [], timers: [] },
});
const answer = (dryRun: boolean, status: string) => ({
  commandId: `c-${dryRun}`,
  kind: "send",
  dryRun,
  status,
  requestedAt: new Date(0),
  report: status === "done" ? report(dryRun) : undefined,
});

function Acting() {
  const [kind, setKind] = useState<ActionKind>("send");
  return (
    <ActionDialog
      moment={MOMENT}
      kind={kind}
      onKind={setKind}
      onClose={() => {}}
      renderPreview={() => null}
    />
  );
}

/**
 * Renders the dialog with a fake worker that finishes dry runs immediately and reports the status `real` for real runs.
 */
function renderDialog(real: "done" | "waiting" = "done") {
  const ask = ({ dryRun }: { readonly dryRun: boolean }) => answer(dryRun, dryRun ? "done" : real);
  const { callsOf } = renderWithMockServer(<Acting />, {
    "operations.send": ask,
    "operations.terminate": ask,
    "operations.command": () => answer(false, real),
    "asyncapi.get": () => ({ messages: [] }),
  });
  return () => callsOf("operations.send").map(({ input }) => input as { readonly dryRun: boolean });
}

const button = (name: string) => screen.getByRole<HTMLButtonElement>("button", { name });
const listed = () => screen.getByRole<HTMLSelectElement>("combobox", { name: "Event" });
const typed = () => screen.getByRole<HTMLInputElement>("textbox", { name: /Or another event/ });
const settle = () => act(async () => {}); // flushes pending requests

async function sendPayEvent() {
  fireEvent.change(listed(), { target: { value: "PAY" } });
  fireEvent.change(screen.getByRole("textbox", { name: /Reason/ }), { target: { value: "paid" } });
  await waitFor(() => expect(button("Send the event").disabled).toBe(false));
  fireEvent.click(button("Send the event"));
}

describe("ActionDialog", () => {
  it("lists the actions that apply, and the others on request", () => {
    renderDialog();
    const offered = () =>
      within(screen.getByRole("group", { name: "Action" }))
        .getAllByRole("button")
        .map(({ textContent }) => textContent);
    expect(offered()).toEqual(["Send event", "Terminate"]);
    fireEvent.click(button("More actions"));
    expect(offered()).toHaveLength(10);
  });

  it("offers to force a refused migration, and withdraws the force when the mapping changes", async () => {
    const detail = "step 'charge' is pending";
    const checks = [{ name: "Step", ok: false, detail, forcible: true }];
    renderWithMockServer(
      <ActionDialog
        moment={MOMENT}
        kind="migrate"
        onKind={() => {}}
        onClose={() => {}}
        renderPreview={() => null}
      />,
      {
        "instances.versions": () => ({ rows: [{ chartId: 99, version: "2", isCurrent: true }] }),
        "operations.migrate": ({ force }: { readonly force?: boolean }) => ({
          ...answer(true, force ? "done" : "refused"),
          report: {
            ...report(true),
            kind: "migrate",
            checks,
            ...(force ? { warnings: [detail] } : { outcome: "refused", refusals: [detail] }),
          },
        }),
      },
    );
    const force = () => screen.findByRole<HTMLInputElement>("checkbox", { name: /^Force/ });
    const isDisabled = () => button("Migrate the instance").disabled;
    fireEvent.change(screen.getByRole("textbox", { name: /Reason/ }), { target: { value: "v2" } });
    expect([(await force()).checked, isDisabled()]).toEqual([false, true]);
    fireEvent.click(await force());
    await waitFor(() => expect(isDisabled()).toBe(false));
    fireEvent.change(screen.getByRole("textbox", { name: /New state/ }), {
      target: { value: "paid" },
    });
    expect([(await force()).checked, isDisabled()]).toEqual([false, true]);
  });

  it.each([true, false])(
    "offers to force a refused undo only if force would help: %s",
    async (forcible) => {
      const detail = "it is too late";
      const checks = [{ name: "Undo window", ok: false, detail, forcible }];
      renderWithMockServer(
        <ActionDialog
          moment={MOMENT}
          kind="undo"
          onKind={() => {}}
          onClose={() => {}}
          renderPreview={() => null}
        />,
        {
          "operations.undo": ({ force }: { readonly force?: boolean }) => ({
            ...answer(true, force ? "done" : "refused"),
            report: {
              ...report(true),
              kind: "undo",
              checks,
              ...(force ? { warnings: [detail] } : { outcome: "refused", refusals: [detail] }),
            },
          }),
        },
      );
      fireEvent.change(screen.getByRole("textbox", { name: /Reason/ }), {
        target: { value: "asked" },
      });
      await screen.findByText("The dry run was refused.");
      const force = screen.queryByRole("checkbox", { name: /^Force/ });
      expect(force !== null).toBe(forcible);
      if (force === null) return;
      fireEvent.click(force);
      await screen.findByText(/Would undo by force/);
      expect(button("Undo the saga").disabled).toBe(false);
    },
  );

  it("starts a dry run as soon as an event is picked from the list, but for a typed event only after a pause", async () => {
    const sent = renderDialog();
    for (const text of ["O", "OD", "ODD"]) fireEvent.change(typed(), { target: { value: text } });
    await settle();
    expect(sent()).toEqual([]);
    await waitFor(() => expect(sent()).toHaveLength(1));
    fireEvent.change(listed(), { target: { value: "PAY" } });
    await waitFor(() => expect(sent()).toHaveLength(2));
    expect(sent()).toMatchObject([{ event: "ODD" }, { event: "PAY" }]);
  });

  it.each([
    ["to the dry run from its button", () => button("Run again"), "Dry run"],
    ["nowhere from a field", typed, undefined],
  ])("moves the focus %s when a dry run starts by itself", async (_where, focused, region) => {
    renderWithMockServer(<Acting />, {
      "operations.send": () => new Promise(() => {}),
      "asyncapi.get": () => ({ messages: [] }),
    });
    fireEvent.change(typed(), { target: { value: "ODD" } });
    focused().focus();
    await waitFor(() => expect(button("Run again").disabled).toBe(true));
    expect(document.activeElement).toBe(
      region ? screen.getByRole("region", { name: region }) : focused(),
    );
  });

  it("skips a saga's failed compensation, and names steps instead of generated states", async () => {
    const call = async (): Promise<null> => null;
    const saga = defineSaga("payroll")
      .forEach("pay", { items: () => [1], invoke: call, compensate: call })
      .step("book", { invoke: call, compensate: call })
      .step("notify", { invoke: call });
    const states = ["compensationFailed"];
    const moment = buildMoment(
      makeInstance({ states }),
      makeDrawnChart({ chart: parseChart(saga.build()) }),
      { steps: [makeStep(1, { states })] },
      undefined,
    );
    const skipped = {
      kind: "skip",
      transitions: [{ event: "done.invoke.compensate_book" }],
      contextChanges: [{ kind: "added", path: "compensated[0]", after: "book" }],
      branches: [],
      before: { revision: 7, states },
      after: { states: ["compensating.pay"], status: "active" },
      effects: [{ src: "forEach_compensate_pay" }],
      warnings: ["whatever 'undo book' has failed to undo stays in effect"],
    };
    const { callsOf } = renderWithMockServer(
      <ActionDialog
        moment={moment}
        kind="skip"
        onKind={() => {}}
        onClose={() => {}}
        renderPreview={() => null}
      />,
      {
        "operations.skip": ({ dryRun }: { readonly dryRun: boolean }) => ({
          ...answer(dryRun, "done"),
          report: { ...report(dryRun), ...skipped },
        }),
      },
    );
    await screen.findByText("undo pay for each item");
    expect(document.body.textContent).not.toMatch(/book done|compensated\[/);
    expect(document.body.textContent).not.toMatch(
      /forEach_|compensate_|compensating\.|compensationFailed/,
    );
    fireEvent.click(screen.getByLabelText("Yes, and it was undone by hand"));
    await waitFor(() => expect(callsOf("operations.skip")).toHaveLength(2));
    await screen.findByText("undo pay for each item");
    fireEvent.change(screen.getByLabelText(/Reason/), { target: { value: "booked by hand" } });
    fireEvent.click(button("Skip the compensation"));
    await screen.findByText("Done.");
    expect(callsOf("operations.skip")[2]?.input).toMatchObject({
      dryRun: false,
      ifRevision: 7,
      answer: "undone",
    });
  });

  it("keeps a typed event name such as PAYMENT when its prefix PAY is a listed event", () => {
    renderDialog();
    fireEvent.change(typed(), { target: { value: "PAY" } });
    expect(typed().value).toBe("PAY");
    fireEvent.change(typed(), { target: { value: "PAYMENT" } });
    expect(typed().value).toBe("PAYMENT");
    expect(listed().value).toBe("");
  });

  it("keeps showing an in-flight action and blocks other actions meanwhile", async () => {
    renderDialog("waiting");
    await sendPayEvent();
    const outcome = within(screen.getByRole("region", { name: "Dry run" }));
    await outcome.findByText("Waiting for a worker.");
    fireEvent.click(button("Terminate"));
    await settle();
    expect(outcome.getByText("Waiting for a worker.")).toBeDefined();
    expect(button("Terminate the instance").disabled).toBe(true);
    expect(screen.getByText("In progress.")).toBeDefined();
  });

  it("requires and shows a new dry run before a completed action can be repeated", async () => {
    const sent = renderDialog();
    await sendPayEvent();
    await screen.findByText("Done.");
    expect(button("Send the event").disabled).toBe(true);
    fireEvent.click(button("Run again"));
    await screen.findByText("Would succeed");
    expect(button("Send the event").disabled).toBe(false);
    expect(sent().filter(({ dryRun }) => !dryRun)).toHaveLength(1);
  });
});

describe("cancelling a saga with a pivot", () => {
  const { chart } = defineSaga("sale")
    .request("ship", {
      pivot: true,
      service: "carrier",
      command: "send",
      success: "sent",
      timeoutMs: 1_000,
    })
    .step("mail", { invoke: async () => null })
    .machine();
  function renderAt(state: string) {
    const moment = buildMoment(
      makeInstance({ states: [state] }),
      makeDrawnChart({ chart: parseChart(chart) }),
      { steps: [makeStep(1, { states: [state] })] },
      undefined,
    );
    const { callsOf } = renderWithMockServer(
      <ActionDialog
        moment={moment}
        kind="compensate"
        onKind={() => {}}
        onClose={() => {}}
        renderPreview={() => null}
      />,
      { "operations.compensate": () => answer(true, "done") },
    );
    return () => callsOf("operations.compensate").map(({ input }) => Object(input).abandonPivot);
  }

  it("is disabled after the pivot, with the reason", () => {
    renderAt("steps.mail");
    expect(document.body.textContent).toContain("has passed ship, its point of no return");
    expect(button("Run again").disabled).toBe(true);
    expect(screen.queryByRole("checkbox")).toBeNull();
  });

  it("does not offer to abandon a pivot that still waits for its reply", () => {
    renderAt("steps.ship.waiting");
    expect(screen.queryByRole("checkbox")).toBeNull();
  });

  it("abandons a paused pivot only if the box is ticked", async () => {
    const sent = renderAt("steps.ship.paused");
    await screen.findByText("Would succeed");
    fireEvent.click(screen.getByRole("checkbox", { name: /ship had no effect/ }));
    await waitFor(() => expect(sent()).toEqual([undefined, true]));
  });
});
