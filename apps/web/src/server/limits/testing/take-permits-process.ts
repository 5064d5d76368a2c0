// A script that takes permits in a separate process and prints how many were granted: `node --import tsx … URL TRIES`.

import { takePermits } from "@sagascope/core/internal";
import { fromPg } from "@sagascope/core/postgres";
import pg from "pg";

const [connectionString, tries] = process.argv.slice(2);
const pool = new pg.Pool({ connectionString });
const limit = { key: "two processes", max: 40, windowMs: 3_600_000 };
const taken = await Promise.all(
  Array.from({ length: Number(tries) }, () => takePermits(fromPg(pool), limit)),
);
process.stdout.write(String(taken.filter(({ granted }) => granted > 0).length));
await pool.end();
