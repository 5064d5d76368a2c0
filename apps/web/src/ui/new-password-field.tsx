import { PASSWORD_LENGTH_MAX, PASSWORD_LENGTH_MIN } from "../lib/password-length.ts";
import { TextField } from "./field.tsx";

/** A field for setting a password. It states the minimum length, and lets password managers generate one. */
export function NewPasswordField(props: {
  readonly label: string;
  readonly name: string;
  readonly autoFocus?: boolean;
}) {
  return (
    <TextField
      {...props}
      hint={`at least ${PASSWORD_LENGTH_MIN} characters`}
      type="password"
      autoComplete="new-password"
      required
      minLength={PASSWORD_LENGTH_MIN}
      maxLength={PASSWORD_LENGTH_MAX}
    />
  );
}
