import type { RouterOutputs } from "@/trpc/react.tsx";

export type UserRow = RouterOutputs["users"]["list"]["users"][number];
