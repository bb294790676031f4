/**
 * Loads 100,000 items into `inventory-machine.ts`, reserves some, and lets a reservation expire. These commands need
 * Node 22.18 or later, and `NATS_URL` sets another address of NATS:
 *
 *     npx graft cluster --port 4222 --state-machine examples/inventory-machine.ts
 *     node examples/inventory.ts        in another terminal
 */
import { setTimeout as sleep } from "node:timers/promises";
import { connect } from "graft-ts/client";
import type definition from "./inventory-machine.ts";
import { RESERVATION_MS } from "./inventory-machine.ts";

const ITEMS = 100_000;
const BATCH = 1000;

const graft = await connect({ cluster: "graft" });
const inventory = graft.machine<typeof definition>();

/** Only the leader's clock decides what has expired, so every replica of the application may run this loop. */
async function expireReservations(signal: AbortSignal): Promise<void> {
  while (!signal.aborted) {
    const leftMs = await inventory.commands.expire(undefined, { signal }).catch((error: Error) => {
      if (!signal.aborted) console.error(`will try again: ${error.message}`);
      return 1000;
    });
    // A reservation that is made during the sleep lasts at least this long, so it is not missed.
    const sleepMs = Math.min(leftMs ?? RESERVATION_MS, RESERVATION_MS);
    await sleep(sleepMs, undefined, { signal }).catch(() => {});
  }
}

const stop = new AbortController();
const expiring = expireReservations(stop.signal);

const items = Array.from({ length: ITEMS }, (_, n) => ({ sku: `sku-${n}`, name: `Item ${n}`, count: n % 100 }));
for (let from = 0; from < items.length; from += BATCH) {
  await inventory.commands.load(items.slice(from, from + BATCH));
  if ((from + BATCH) % 20_000 === 0) console.log(`loaded ${from + BATCH} items`);
}

let lowCount = 0;
for (let after: string | null = ""; after !== null; ) {
  const { rows, next } = await inventory.queries.lowStock(after);
  lowCount += rows.length;
  after = next;
}
console.log(`${lowCount} items are low in stock`);

for (const count of [3, 50]) {
  const answer = await inventory.commands.reserve({ sku: "sku-40", count });
  if (answer.reserved) console.log(`bought ${count}: ${await inventory.commands.buy(answer.id)}`);
  else console.log(`cannot reserve ${count}, only ${answer.left} left`);
}

// Nobody buys this reservation, so its items return to the stock.
await inventory.commands.reserve({ sku: "sku-99", count: 9 });
for await (const left of inventory.watch.left("sku-99")) {
  console.log(`sku-99: ${left} left`);
  if (left === 99) break;
}

stop.abort();
await expiring;
await graft.close();
