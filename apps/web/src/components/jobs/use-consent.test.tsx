import { fireEvent, render, screen } from "@testing-library/react";
import { expect, it } from "vitest";
import { ConsentFields } from "./consent-fields.tsx";
import { ReasonScope, useConsent } from "./use-consent.tsx";

function Form() {
  const [consent, setConsent] = useConsent();
  return <ConsentFields count={5_000} value={consent} onChange={setConsent} />;
}

it("a form that replaces another keeps the reason, but not the typed count", () => {
  const formFor = (answer: string) => (
    <ReasonScope>
      <Form key={answer} />
    </ReasonScope>
  );
  const fields = () => screen.getAllByRole<HTMLInputElement>("textbox");
  const { rerender } = render(formFor("kept"));
  for (const field of fields()) fireEvent.change(field, { target: { value: "5000" } });

  rerender(formFor("undone"));

  expect(fields().map(({ value }) => value)).toEqual(["5000", ""]);
});
