import { defineProject, type Project } from "../../../packages/core/src/projects/define-project.ts";
import type { MachineDefinition, Route } from "../../../packages/core/src/projects/project.ts";
import { type Company, findStarter, type Machine } from "./company.ts";
import type { Providers } from "./providers.ts";
import { styleOf, type Variant } from "./styles.ts";
import {
  CANCELLED,
  canBeWithdrawn,
  findCancellation,
  PREORDER,
  partnerEvent,
  releaseEvent,
  shopEvent,
  startEvent,
  WITHDRAWN,
  type Wire,
  wiresOf,
} from "./wiring.ts";
import { writeChart, writeXState } from "./write-machine.ts";
import { sagaExitOf, sagaTypeOf, writeChildSaga, writeSaga } from "./write-saga.ts";

export const PROJECT = "company";
export const PARTNER_TOPIC = "partners";
const RECEIPT = { type: "object", required: ["receipt"] };
const PREORDER_CHART = {
  id: PREORDER.id,
  initial: "new",
  states: {
    new: { on: { [PREORDER.placed]: "open" } },
    open: { on: { [PREORDER.cancelled]: "cancelled" } },
    cancelled: { type: "final" },
  },
};

export function partnerOf(type: string): string {
  return type.replace(/\..*/, "");
}

/** How many times the ids are nested in `input` when a machine publishes them. Each saga adds a level. */
export function nestingOf(
  company: Company,
  variant: Variant,
  machine: Machine | undefined,
): number {
  if (machine === undefined || styleOf(company, variant, machine) !== "saga") return 0;
  return 1 + nestingOf(company, variant, findStarter(company, machine));
}

export function writeProject(company: Company, variant: Variant, providers: Providers): Project {
  const write = (machine: Machine): MachineDefinition => {
    const style = styleOf(company, variant, machine);
    if (machine.role === "child") return writeChildSaga(machine, providers);
    if (style === "saga") return writeSaga(company, machine, providers);
    if (style === "json") return writeChart(company, machine, providers);
    return writeXState(company, machine, providers, style === "computed");
  };
  const outer: Route[] = [
    ...company.machines.flatMap((machine) => partnerRoutes(company, machine)),
    ...company.machines
      .filter((one) => canBeWithdrawn(one) && styleOf(company, variant, one) !== "saga")
      .map(({ id }) => ({ topic: PARTNER_TOPIC, type: WITHDRAWN, machine: id })),
    ...[PREORDER.placed, PREORDER.cancelled].map((type) => ({
      topic: PARTNER_TOPIC,
      type,
      machine: PREORDER.id,
    })),
  ];
  const types = outer.map(({ type }) => type);
  return defineProject({
    name: PROJECT,
    machines: [...company.machines.map(write), { chart: PREORDER_CHART }],
    topics: [{ name: "events", onUnknown: "ignore" }, PARTNER_TOPIC],
    routes: [...outer, ...wiresOf(company).map((wire) => wireRoute(company, variant, wire))],
    schemas: Object.fromEntries(
      outer.flatMap((one) => (one.validate ? [[one.type, RECEIPT]] : [])),
    ),
    observers: [...new Set(types.map(partnerOf))].map((name) => ({
      name,
      topic: PARTNER_TOPIC,
      source: `/${name}`,
      types: types.filter((type) => partnerOf(type) === name),
    })),
  });
}

function wireRoute(company: Company, variant: Variant, wire: Wire): Route {
  const { from, to, event, purpose, isKeyed } = wire;
  const isSaga = (machine: Machine): boolean => styleOf(company, variant, machine) === "saga";
  const nesting = "/input".repeat(nestingOf(company, variant, from));
  return {
    topic: "events",
    type: isSaga(from) ? sagaTypeOf(from, event) : event,
    machine: to.id,
    event: purpose === "exit" && isSaga(to) ? sagaExitOf(company, to, event) : event,
    starts: purpose === "start" && !to.isOpenedOutside,
    ...(isKeyed && { keyFrom: `/data${nesting}/${to.id}Id` }),
  };
}

function partnerRoutes(company: Company, machine: Machine): Route[] {
  const route = (type: string, more?: Partial<Route>): Route => ({
    topic: PARTNER_TOPIC,
    type,
    machine: machine.id,
    starts: false,
    ...more,
  });
  const routes = machine.steps.flatMap((step) =>
    step.kind === "outside"
      ? [false, ...(machine.loops ? [true] : [])].map((isDeclined) =>
          route(partnerEvent(machine, step, isDeclined), {
            validate: true,
            ...(step.isKeyed && { keyFrom: "/data/reference" }),
          }),
        )
      : [],
  );
  const opened = shopEvent(machine, "Opened");
  if (machine.role === "order" || machine.starter === undefined)
    routes.push(route(opened, { starts: true, event: startEvent(company, machine) }));
  if (machine.isOpenedOutside) routes.push(route(opened, { starts: true }));
  if (machine.releases) routes.push(route(releaseEvent(machine), { validate: true }));
  if (machine.canEnd) routes.push(route(shopEvent(machine, "Closed")));
  if (findCancellation(company, machine) === CANCELLED) routes.push(route(CANCELLED));
  return routes;
}
