import { jsonFormOf } from "../brokers/json-mapping.ts";
import { pointerNames } from "../kernel/json-pointer.ts";
import { allowingField } from "../schemas/allow-field.ts";
import { enforcedSchemasOf } from "./data-schemas.ts";
import { intakeTopic } from "./intake.ts";
import type { ProjectDefinition, Route } from "./project.ts";

/** Describe each field that a route's `keyFrom` or an intake's mapping reads, but that an enforced schema forbids. */
export function forbiddenFieldsOf(project: ProjectDefinition): readonly string[] {
  return project.routes.flatMap((route) => {
    const fields = readFieldsOf(route, project);
    const schemas = fields.length === 0 ? [] : enforcedSchemasOf(route, project);
    return fields
      .filter(({ pointer }) =>
        schemas.some((one) => allowingField(one, one, pointerNames(pointer))),
      )
      .map(
        ({ pointer, reader }) =>
          `the schema of '${route.type}' forbids the field '${pointer}', which ${reader} reads, so machine '${route.machine}' rejects every event that has it; add the field to the schema`,
      );
  });
}

/** The fields of a route's data that select its instance, or hold an attribute in plain JSON. */
function readFieldsOf({ topic, type, keyFrom }: Route, { intakes = [] }: ProjectDefinition) {
  const ofKey = keyFrom?.startsWith("/data/")
    ? [{ pointer: keyFrom.slice("/data".length), reader: "the route's 'keyFrom'" }]
    : [];
  const mapped = intakes.flatMap((intake) => {
    const form = intake.decode && jsonFormOf(intake.decode);
    if (!form || intakeTopic(intake) !== topic || form.types?.includes(type) === false) return [];
    return Object.values(form.attributes)
      .filter((place) => place.startsWith("body /"))
      .map((place) => ({ pointer: place.slice("body ".length), reader: "an intake's decodeJson" }));
  });
  return [...ofKey, ...mapped];
}
