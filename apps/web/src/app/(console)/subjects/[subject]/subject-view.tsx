"use client";

import { SubjectPage } from "@/features/subject/subject-page.tsx";
import { InstanceView } from "../../instances/[machine]/[subject]/instance-view.tsx";

export function SubjectView({ subject }: { readonly subject: string }) {
  return (
    <SubjectPage
      subject={subject}
      renderInstance={(machineId) => (
        <InstanceView key={machineId} machineId={machineId} subject={subject} diagnosesSubject />
      )}
    />
  );
}
