import type { RouterOutputs } from "@/trpc/react.tsx";

export type RoleRow = RouterOutputs["roles"]["list"][number];
