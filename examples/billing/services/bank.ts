// A fake bank, in memory. It declines addresses that start with "declined". GET returns its ledger.
import { createServer } from "node:http";
import { json } from "node:stream/consumers";

interface Payment {
  key: string;
  email: string;
  cents: number;
}

const ledger: (Payment & { atMs: number })[] = [];

createServer(async (request, response) => {
  if (request.method === "GET") return response.end(JSON.stringify(ledger));
  const payment = (await json(request)) as Payment;
  const [charge, refund] = ledger.filter(({ key }) => key === payment.key);
  const isDeclined = request.url === "/charges" && payment.email.startsWith("declined");
  const atMs = performance.now();
  if (request.url === "/charges" && !charge && !isDeclined) ledger.push({ ...payment, atMs });
  if (request.url === "/refunds" && charge && !refund)
    ledger.push({ ...charge, cents: -charge.cents, atMs });
  return response.end(JSON.stringify({ isDeclined }));
}).listen(Number(new URL(process.env.BANK_URL ?? "").port), "127.0.0.1", () =>
  console.log("bank listening"),
);
