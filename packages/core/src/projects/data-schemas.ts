import { type DeclaredSchemas, schemaFor } from "../asyncapi/declared-schemas.ts";
import { defaultEventName, START_EVENT } from "../envelope/event-names.ts";
import type { JsonObject, JsonValue } from "../kernel/json.ts";
import { toTypedJson } from "../kernel/lost-values.ts";
import { compileSchema, type SchemaCheck } from "../schemas/compile-schema.ts";
import { originalOf, toJsonSchema, transformedFieldsOf } from "../schemas/data-schema.ts";
import { DataMismatchError, InvalidSchemaError } from "../schemas/errors.ts";
import { findIssue, parseWith, type StandardSchema } from "../schemas/standard-schema.ts";
import { InvalidProjectError } from "./errors.ts";
import { versionsOf } from "./machine-versions.ts";
import { directTopicOf } from "./names.ts";
import type { MachineDefinition, ProjectDefinition, Route } from "./project.ts";

/**
 * Looks up a route's data validator; undefined if the route does not validate.
 *
 * @param version - the definition that runs the receiving instance; default the current one
 */
export type DataCheckOf = (
  machine: string,
  topic: string,
  type: string,
  version?: MachineDefinition,
) => SchemaCheck | undefined;

/**
 * Validate the schemas of a project and its charts, and return the project's as JSON Schema.
 *
 * @throws {InvalidProjectError} naming the invalid schema
 */
export function declaredDataSchemas({
  schemas = {},
  machines,
}: ProjectDefinition): DeclaredSchemas {
  for (const [index, machine] of machines.entries()) {
    const own = chartSchemasOf(machine);
    // A saga runs its input schema itself, so the converted one need not compile.
    if (own !== undefined && machine.logic?.inputSchema === undefined)
      schemasAt(`machines[${index}].chart.meta.schemas`, own);
  }
  return schemasAt("schemas", schemas);
}

/** @throws {InvalidProjectError} if a route sets `validate` but no schema is declared for its type */
export function requireRouteSchemas(
  { routes, machines }: Pick<ProjectDefinition, "routes" | "machines">,
  schemas: DeclaredSchemas,
): void {
  for (const [index, route] of routes.entries()) {
    if (!isValidated(route) || routeSchema(route, machines, schemas) !== undefined) continue;
    const problem = `needs a schema for '${route.type}', in 'schemas' or in the chart's meta.schemas`;
    throw new InvalidProjectError(
      `routes[${index}].${route.parse ? "parse" : "validate"}`,
      problem,
    );
  }
}

/** The JSON Schemas that a route's data must match: the route's own, and the input schema of a saga that it starts. */
export function enforcedSchemasOf(
  route: Route,
  { machines, schemas = {} }: ProjectDefinition,
): readonly JsonObject[] {
  return [
    isValidated(route) ? routeSchema(route, machines, schemas as DeclaredSchemas) : undefined,
    inputSchemaOf(route, machines) && routeSchema(route, machines, {}),
  ].filter((schema) => schema !== undefined);
}

/** Describe each field that both a route and its saga transform, as with a copy of one schema from `extend`. */
export function repeatedTransformsOf({
  routes,
  machines,
  schemas,
}: ProjectDefinition): readonly string[] {
  const project = { routes, machines, schemas: schemas as DeclaredSchemas };
  return routes.flatMap((route) => {
    const [first, second] = [parsedSchemaOf(route, project), inputSchemaOf(route, machines)];
    if (first === undefined || second === undefined || first === second) return [];
    const ofSaga = transformedFieldsOf(second);
    const both = transformedFieldsOf(first).filter((field) => ofSaga.includes(field));
    return both.map(
      (field) =>
        `${field} of '${route.type}' is transformed twice, by the route's 'parse' and by the input schema of saga '${route.machine}'; remove 'parse', or use the same schema object for both`,
    );
  });
}

/** Checks the JSON Schema, and then the library schema that it came from, which may have refinements. Its output is discarded. */
function wholeCheckOf(schema: JsonObject): SchemaCheck {
  const [check, original] = [compileSchema(schema), originalOf(schema)];
  return (data) => check(data) ?? (original && findIssue(original, data, "data"));
}

/** The parts of a project that declare routes and schemas. */
interface CheckedProject {
  readonly routes: readonly Route[];
  readonly machines: readonly MachineDefinition[];
  readonly schemas?: DeclaredSchemas;
}

/** Looks up the validator for a type that a machine consumes, on any topic; undefined if no schema is declared. */
export type DeclaredCheckOf = (machine: string, type: string) => SchemaCheck | undefined;

/** Validators for every routed type with a schema, whether or not its route sets `validate`. Compiled on demand. */
export function declaredChecksOf(project: CheckedProject): DeclaredCheckOf {
  return (machine, type) => {
    const route = project.routes.find((one) => one.machine === machine && one.type === type);
    const schema = route && routeSchema(route, project.machines, project.schemas ?? {});
    return schema && wholeCheckOf(schema);
  };
}

/**
 * Looks up the function that runs a route's whole schema; undefined if the route does not. The function returns the
 * schema's output, or throws a {@link DataMismatchError}.
 */
export type DataParserOf = (
  machine: string,
  topic: string,
  type: string,
) => ((data: JsonValue | undefined) => JsonValue) | undefined;

/** The parsers of the routes that set `parse`. */
export function dataParsersOf(project: CheckedProject): DataParserOf {
  const parsers = new Map<string, ReturnType<DataParserOf>>();
  for (const route of project.routes) {
    const schema = parsedSchemaOf(route, project);
    // The saga runs its own input schema. A second run would apply its transforms twice.
    if (schema === undefined || schema === inputSchemaOf(route, project.machines)) continue;
    const refuse = (field: string, problem: string): Error =>
      new DataMismatchError(route.type, field, problem);
    for (const key of keysOf(route, project))
      parsers.set(key, (data) => parseWith(schema, data, "data", refuse, toTypedJson));
  }
  return (...names) => (parsers.size === 0 ? undefined : parsers.get(JSON.stringify(names)));
}

/** The input schema of the saga that a route starts, if it does. */
export function inputSchemaOf(
  { machine, type, event = defaultEventName(type) }: Route,
  machines: readonly MachineDefinition[],
): StandardSchema | undefined {
  const logic = machines.find(({ chart }) => (chart as { id?: unknown }).id === machine)?.logic;
  return event === START_EVENT || event === logic?.startEvent ? logic?.inputSchema : undefined;
}

function isValidated({ validate, parse }: Route): boolean {
  return validate === true || parse === true;
}

function parsedSchemaOf(route: Route, project: CheckedProject): StandardSchema | undefined {
  if (route.parse !== true) return undefined;
  const schema = routeSchema(route, project.machines, project.schemas ?? {});
  return schema && originalOf(schema);
}

/** The keys of a route, and of the direct sends of its event. */
function keysOf(route: Route, { machines }: CheckedProject): readonly string[] {
  const { machine, topic, type } = route;
  const direct = directEventsOf(route, machines).map((event) => [directTopicOf(machine), event]);
  return [[topic, type], ...direct].map((names) => JSON.stringify([machine, ...names]));
}

/** Compiled validators for the routes that validate their data against a JSON Schema. */
export function dataChecksOf(project: CheckedProject): DataCheckOf {
  const checks = new Map<string, ReadonlyMap<MachineDefinition | undefined, SchemaCheck>>();
  const isChecked = (route: Route): boolean =>
    isValidated(route) && parsedSchemaOf(route, project) === undefined;
  for (const route of project.routes.filter(isChecked)) {
    const schema = routeSchema(route, project.machines, project.schemas ?? {});
    if (schema !== undefined) {
      const byVersion = new Map<MachineDefinition | undefined, SchemaCheck>();
      byVersion.set(undefined, wholeCheckOf(schema));
      for (const [version, own] of schemasByVersion(route, project.machines, project.schemas ?? {}))
        if (own !== schema) byVersion.set(version, wholeCheckOf(own));
      for (const key of keysOf(route, project)) checks.set(key, byVersion);
    }
  }
  return (machine, topic, type, version) => {
    const byVersion =
      checks.size === 0 ? undefined : checks.get(JSON.stringify([machine, topic, type]));
    return byVersion?.get(version) ?? byVersion?.get(undefined);
  };
}

/**
 * The event names under which a client can send a route's event directly to the machine, so that the event is validated
 * on that path too.
 */
function directEventsOf(route: Route, machines: readonly MachineDefinition[]): readonly string[] {
  const { machine, type, event = defaultEventName(type) } = route;
  const definition = machines.find(({ chart }) => (chart as { id?: unknown }).id === machine);
  return definition?.logic.startEvent === event ? [event, START_EVENT] : [event];
}

/** The route's schema in the current version, or else in the first previous version that has one. */
function routeSchema(
  route: Route,
  machines: readonly MachineDefinition[],
  schemas: DeclaredSchemas,
): JsonObject | undefined {
  return schemasByVersion(route, machines, schemas)[0]?.[1];
}

function schemasByVersion(
  { machine, type, event }: Route,
  machines: readonly MachineDefinition[],
  schemas: DeclaredSchemas,
): readonly (readonly [MachineDefinition, JsonObject])[] {
  const definition = machines.find(({ chart }) => (chart as { id?: unknown }).id === machine);
  return (definition === undefined ? [] : versionsOf(definition)).flatMap((version) => {
    const all = { ...(chartSchemasOf(version) as DeclaredSchemas | undefined), ...schemas };
    const { declared } = schemaFor(all, type, event ?? defaultEventName(type));
    return declared === undefined ? [] : [[version, declared] as const];
  });
}

function chartSchemasOf({ chart }: MachineDefinition): unknown {
  return (chart as { readonly meta?: { readonly schemas?: unknown } } | null)?.meta?.schemas;
}

function schemasAt(field: string, schemas: unknown): DeclaredSchemas {
  if (typeof schemas !== "object" || schemas === null || Array.isArray(schemas)) {
    throw new InvalidProjectError(field, "must be an object of schemas by envelope type");
  }
  return Object.fromEntries(
    Object.entries(schemas).map(([type, source]) => [
      type,
      schemaAt(`${field}['${type}']`, source),
    ]),
  );
}

function schemaAt(field: string, source: unknown): JsonObject {
  try {
    const schema = toJsonSchema(source);
    compileSchema(schema);
    return schema;
  } catch (error) {
    if (!(error instanceof InvalidSchemaError)) throw error;
    const at = error.field === "" ? field : `${field}.${error.field}`;
    throw new InvalidProjectError(at, error.problem);
  }
}
