import { createContext, type ReactNode, useContext, useState } from "react";

export interface Consent {
  readonly reason: string;
  /** The count that the operator has typed. */
  readonly typed: string;
}

const SharedReason = createContext<readonly [string, (reason: string) => void] | undefined>(
  undefined,
);

/** Keeps a typed reason while another choice replaces the form inside it. */
export function ReasonScope({ children }: { readonly children: ReactNode }) {
  return <SharedReason value={useState("")}>{children}</SharedReason>;
}

/** The consent fields of a form. The count confirms one action, so another form never inherits it. */
export function useConsent(): readonly [Consent, (consent: Consent) => void] {
  const own = useState("");
  const [reason, setReason] = useContext(SharedReason) ?? own;
  const [typed, setTyped] = useState("");
  const change = (consent: Consent): void => {
    setReason(consent.reason);
    setTyped(consent.typed);
  };
  return [{ reason, typed }, change];
}
