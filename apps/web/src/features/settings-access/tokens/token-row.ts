import type { RouterOutputs } from "@/trpc/react.tsx";

export type TokenRow = RouterOutputs["tokens"]["list"]["tokens"][number];
