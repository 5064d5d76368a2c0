import { findNearest } from "../../kernel/unknown-options.ts";
import { OperationRefusedError } from "../errors.ts";
import type { ServiceName, ServiceView } from "./service-view.ts";

const LISTED_MAX = 20;

/** The services that a name can refer to. */
export function servicesNamed(
  services: readonly ServiceView[],
  { name, project }: ServiceName,
): readonly ServiceView[] {
  return services.filter(
    (one) => (one.name === name || one.target === name) && (project ?? one.project) === one.project,
  );
}

/** @throws {OperationRefusedError} with the valid names, unless exactly one service has this name */
export function findNamedService(
  services: readonly ServiceView[],
  wanted: ServiceName,
): ServiceView {
  const found = servicesNamed(services, wanted);
  const [first] = found;
  if (first === undefined) throw new OperationRefusedError(unknownNameText(services, wanted));
  if (found.length === 1) return first;
  const hasOneProject = found.every(({ project }) => project === first.project);
  const choices = found.map(
    ({ target, project }) => `'${target}'${hasOneProject ? "" : ` with --project ${project}`}`,
  );
  throw new OperationRefusedError(`'${wanted.name}' is ambiguous: use ${choices.join(" or ")}`);
}

function unknownNameText(services: readonly ServiceView[], { name, project }: ServiceName): string {
  const inProject = services.filter((one) => (project ?? one.project) === one.project);
  const names = [...new Set(inProject.map((one) => one.name))];
  const problem = `no step, service, limit or relay is named '${name}'${project === undefined ? "" : ` in project '${project}'`}`;
  if (names.length === 0) return `${problem}; no worker has registered any`;
  // A name without its machine, or a machine alone, can fit several steps equally well.
  const partial = names.filter((one) => one.endsWith(`/${name}`) || one.startsWith(`${name}/`));
  const similar = partial.length > 0 ? partial : [findNearest(name, names) ?? []].flat();
  if (similar.length > 0) return `${problem}; did you mean ${listOf(similar, " or ")}?`;
  return `${problem}; the registered names are ${listOf(names, ", ")}`;
}

function listOf(names: readonly string[], separator: string): string {
  const listed = names.slice(0, LISTED_MAX).map((name) => `'${name}'`);
  const more = names.length - listed.length;
  return `${listed.join(separator)}${more > 0 ? ` ('sagascope services list' shows ${more} more)` : ""}`;
}
