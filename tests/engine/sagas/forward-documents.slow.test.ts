import { expect, it } from "vitest";
import { createMachine } from "xstate";
import { asyncapiDocument } from "../../../packages/core/src/asyncapi/asyncapi-document.ts";
import { parseChart } from "../../../packages/core/src/charts/parse-chart.ts";
import { choreographyOfProject } from "../../../packages/core/src/choreography/choreography-of-project.ts";
import { defineProject } from "../../../packages/core/src/projects/define-project.ts";
import { fromXState } from "../../../packages/core/src/projects/from-xstate.ts";
import { fromSaga } from "../../../packages/core/src/sagas/child-saga.ts";
import { defineSaga } from "../../../packages/core/src/sagas/define-saga.ts";

const invoke = async () => null;
const request = (command: string) => ({
  service: "depot",
  command,
  success: `${command}.ok`,
  failure: `${command}.no`,
  timeoutMs: 1_000,
});
const mail = defineSaga("mail").step("send", { invoke }).machine();
const order = defineSaga("order")
  .waitFor("answer", { event: ["YES", "NO"], timeoutMs: 1_000, onTimeout: "continue" })
  .request("reserve", {
    ...request("reserve"),
    compensate: { command: "release", success: "released" },
  })
  .request("ship", { ...request("ship"), pivot: true })
  .request("track", request("track"))
  .step("notify", { invoke: mail, input: () => ({}) })
  .machine();
const reminder = fromXState(createMachine({ id: "reminder", invoke: { src: fromSaga(mail) } }));
const project = defineProject({ name: "p", machines: [order, mail, reminder] });
const { components } = asyncapiDocument(parseChart(order.chart));
const messages = Object.values<{ readonly name: string }>(Object(components).messages);
const types = messages.map(({ name }) => name);

it("AsyncAPI gives a deadline to the commands up to the pivot, but not to compensations", () => {
  const withDeadline = messages.filter((message) => JSON.stringify(message).includes('"deadline"'));
  expect(withDeadline.map(({ name }) => name)).toEqual(["reserve", "ship"]);
});

it("AsyncAPI lists failures and compensations only of the steps that can have them", () => {
  expect(types.filter((type) => /^order\.\w+\.(failed|compensated)$/.test(type))).toEqual([
    "order.reserve.failed",
    "order.ship.failed",
    "order.reserve.compensated",
  ]);
});

it("each event of a wait has a message and a default route", () => {
  const expected = expect.arrayContaining(["xsm.order.YES", "xsm.order.NO"]);
  expect(types).toEqual(expected);
  expect(project.routes.map(({ type }) => type)).toEqual(expected);
});

it("the choreography links sagas and XState machines to their children", () => {
  expect(choreographyOfProject(project).links.filter(({ to }) => to === "mail")).toMatchObject([
    { from: "order", topic: "@mail" },
    { from: "reminder", topic: "@mail" },
  ]);
});
