/**
 * Increments the key `sum` until SIGTERM, and then prints the numbers that it got as JSON. Its argument is the JSON of
 * the options of `connect`. Any failed call ends it with an error.
 */
import { setTimeout as sleep } from "node:timers/promises";
import { connect } from "graft-ts/client";

const graft = await connect({ ...JSON.parse(process.argv[2]), signal: AbortSignal.timeout(120_000) });
let isStopping = false;
process.once("SIGTERM", () => {
  isStopping = true;
});
const numbers = [await graft.kv.increment("sum")];
process.stdout.write("started\n");
while (!isStopping) {
  numbers.push(...(await Promise.all([1, 2, 3].map(() => graft.kv.increment("sum")))));
  await sleep(Math.random() * 40);
}
await graft.close();
process.stdout.write(`${JSON.stringify(numbers)}\n`);
