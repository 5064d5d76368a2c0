/** The baseline of `ingest.ts`: no authentication, no validation, one prepared INSERT per request, 202 after its commit. */
import { createServer } from "node:http";
import pg from "pg";

const pool = new pg.Pool({ connectionString: process.env.DATABASE_URL, max: 10 }); // the same pool size as the console
await pool.query("CREATE TABLE bare_event (seq bigserial PRIMARY KEY, envelope json NOT NULL)");
const text = "INSERT INTO bare_event (envelope) VALUES ($1)";

createServer((request, response) => {
  if (request.url === "/livez") return void response.end();
  const chunks: Buffer[] = [];
  request.on("data", (chunk: Buffer) => chunks.push(chunk));
  request.on("end", async () => {
    await pool.query({ name: "insert", text, values: [Buffer.concat(chunks).toString()] });
    response.statusCode = 202;
    response.end('{"accepted":1}');
  });
}).listen(Number(process.argv[2]), "127.0.0.1");
