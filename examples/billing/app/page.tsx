"use client";
import { useRouter } from "next/navigation";
import { useActionState } from "react";

export default function SignUpPage() {
  const router = useRouter();
  const [error, subscribe, isSending] = useActionState(async (_last: string, form: FormData) => {
    const response = await fetch("/subscriptions", { method: "POST", body: form });
    const { id, error = "" } = (await response.json()) as { id?: string; error?: string };
    if (id) router.push(`/progress/${id}`);
    return error;
  }, "");

  return (
    <form action={subscribe}>
      <h1>Subscribe</h1>
      <label>
        Email <input name="email" type="email" required />
      </label>
      <button type="submit" disabled={isSending}>
        Subscribe
      </button>
      <p role="alert">{error}</p>
    </form>
  );
}
