import { expect, it } from "vitest";
import { defineProject } from "../projects/define-project.ts";
import { machineDocumentOf, systemDocumentOf } from "../projects/project-documents.ts";
import { documentRecord } from "./document-record.ts";

const machine = { logic: {}, chart: { id: "m", on: { GO: {}, UNROUTED: {} } } };
const project = defineProject({
  name: "shop",
  topics: ["in", "events"],
  machines: [machine],
  routes: [{ topic: "in", type: "go", machine: "m", event: "GO" }],
});
const OUTBOX = [
  "Sagascope's PostgreSQL outbox, which serves as the message queue.",
  "The outbox of Sagascope in PostgreSQL, which is its own queue.",
] as const;

it.each([
  {
    kind: "machine" as const,
    document: machineDocumentOf(project, machine),
    reworded: [
      OUTBOX,
      [
        "Events that m handles but that no route delivers to it.",
        "Events that m understands, but that no route brings to it.",
      ],
    ],
  },
  {
    kind: "system" as const,
    document: systemDocumentOf(project),
    reworded: [
      OUTBOX,
      [
        "Producers: none in this project. Consumers: m.",
        "Published by nobody of the project; taken by m.",
      ],
    ],
  },
])(
  "keeps the hash that a $kind document had in its former wording",
  ({ kind, document, reworded }) => {
    let text = JSON.stringify(document);
    for (const [current, former] of reworded) {
      expect(text).toContain(current);
      text = text.replace(current, former);
    }
    const former = JSON.parse(text);
    const record = documentRecord(kind, "x", document);
    expect(record.contentHash).toBe(documentRecord(kind, "x", former).contentHash);
    expect(record.document).toBe(document);
    expect(documentRecord("import", "x", document).contentHash).not.toBe(
      documentRecord("import", "x", former).contentHash,
    );
  },
);
