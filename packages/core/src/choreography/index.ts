export type {
  Choreography,
  ChoreographyCycle,
  ChoreographyLink,
  ChoreographyRoute,
} from "./choreography.ts";
export * from "./deprecated.ts";
