/** The seat map of docs/state-machines.md, run as a process of its own. */
import { createInterface } from "node:readline";
import { Readable } from "node:stream";
import { expect, test } from "vitest";
import { read } from "../docs/pages.ts";
import { startSeatMap } from "./seat-map.ts";

/** Opens the stream of events as a browser does. `taken` resolves to the seats that the next event shows as taken. */
async function browse(address: string) {
  const leave = new AbortController();
  const response = await fetch(`${address}/seats`, { signal: leave.signal });
  expect(response.headers.get("content-type")).toBe("text/event-stream");
  expect(response.headers.get("x-accel-buffering")).toBe("no");
  const lines = createInterface({ input: Readable.fromWeb(response.body) })[Symbol.asyncIterator]();
  async function taken() {
    let data = "";
    while (!data.startsWith("data: ")) data = (await lines.next()).value;
    expect((await lines.next()).value).toBe("");
    const seats = JSON.parse(data.slice(6));
    return Object.keys(seats).filter((seat) => seats[seat] === "taken");
  }
  async function close() {
    const end = lines.next().catch(() => undefined);
    leave.abort();
    await end;
  }
  return { taken, close };
}

test("seat-map.js sends each booking to all browsers, refuses a seat that is taken, and exits on SIGTERM", async () => {
  const { program, address, book } = await startSeatMap();
  expect(await (await fetch(address)).text()).toContain('new EventSource("/seats")');

  const first = await browse(address);
  expect(await first.taken()).toEqual([]);
  expect(await book("A2")).toBe(200);
  expect(await first.taken()).toEqual(["A2"]);

  const second = await browse(address);
  expect(await second.taken()).toEqual(["A2"]);
  expect([await book("A2"), await book("Z9"), await book("B1")]).toEqual([409, 400, 200]);
  for (const browser of [first, second]) expect(await browser.taken()).toEqual(["A2", "B1"]);

  await first.close();
  expect(await book("B3")).toBe(200);
  expect(await second.taken()).toEqual(["A2", "B1", "B3"]);
  const exited = program.kill("SIGTERM");
  await second.taken().catch(() => undefined);
  expect(await exited).toBe(0);
});

test.each(["docs/state-machines.md", "docs/zh/state-machines.md"])("%s shows the example's current source", (page) => {
  const [sendSeats] = /^async function sendSeats.*?^}$/ms.exec(read("examples/seat-map.js"));
  expect(read(page)).toContain(sendSeats);
});
