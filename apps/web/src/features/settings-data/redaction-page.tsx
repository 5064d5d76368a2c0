"use client";

import { PageTitle } from "@/ui/page-title.tsx";
import { RulesCard } from "./components/rules-card.tsx";
import { TryRedaction } from "./components/try-redaction.tsx";

export function RedactionPage() {
  return (
    <>
      <PageTitle
        title="Redaction"
        sub="contexts and calls use their machine's rules; envelopes use the rules of all machines"
      />
      <RulesCard />
      <TryRedaction />
    </>
  );
}
