import { drizzle } from "drizzle-orm/node-postgres";
import { boolean, integer, pgTable, text, timestamp } from "drizzle-orm/pg-core";
import pg from "pg";

export const subscriptions = pgTable("subscription", {
  id: text().primaryKey(),
  email: text().notNull().unique(),
  cents: integer().notNull(),
  isActive: boolean("is_active").notNull().default(false),
  createdAt: timestamp("created_at", { withTimezone: true }).notNull().defaultNow(),
});

const pool = new pg.Pool({ connectionString: process.env.DATABASE_URL, allowExitOnIdle: true });
pool.on("error", (error) => console.error("idle database connection lost:", error.message));

export const db = drizzle(pool);
