/**
 * A seat map that changes in every browser when somebody books a seat. A live query feeds server-sent events, and
 * `seat-map.html` shows them.
 *
 *     npx graft cluster --port 4222 --state-machine examples/seat-map-machine.js
 *     node examples/seat-map.js        in another terminal, and open http://127.0.0.1:3000 twice
 *
 * `PORT` sets the port of the web server, and `NATS_URL` the address of NATS (by default nats://127.0.0.1:4222).
 */
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { createServer } from "node:http";
import { connect } from "graft-ts/client";

const PAGE = readFileSync(new URL("./seat-map.html", import.meta.url));

const graft = await connect({ cluster: "graft" });
const hall = graft.machine();

// A live query waits in silence while the cluster cannot be reached. Ending the streams tells the browsers.
const streams = new Set();
graft.on("state", ({ state }) => {
  if (state !== "ready") for (const response of streams) response.destroy();
});

// A browser cannot tell a quiet stream from a dead one, so each stream gets a sign of life.
setInterval(() => {
  for (const response of streams) if (!response.writableNeedDrain) response.write("event: alive\ndata\n\n");
}, 10_000).unref();

async function sendSeats(response) {
  const left = new AbortController();
  const { signal } = left;
  response.on("close", () => left.abort());
  // Without the second header, nginx holds the events back until its buffer is full.
  response.writeHead(200, { "content-type": "text/event-stream", "x-accel-buffering": "no" }).flushHeaders();
  for await (const seats of hall.watch.seatMap(undefined, { signal }))
    if (!response.write(`data: ${JSON.stringify(seats)}\n\n`)) await once(response, "drain", { signal });
}

const server = createServer(async ({ method, url }, response) => {
  try {
    if (method === "POST" && url.startsWith("/seats/")) await hall.commands.book(url.slice("/seats/".length));
    else if (url === "/seats") {
      streams.add(response);
      await sendSeats(response).finally(() => streams.delete(response));
    } else response.setHeader("content-type", "text/html").write(PAGE);
  } catch (error) {
    if (error.name !== "AbortError") console.error(error.message);
    if (error.code === "MACHINE_REJECTED") response.statusCode = error.values.errorCode === "TAKEN" ? 409 : 400;
    else response.statusCode = 503; // The booking may or may not have been made.
  }
  response.end();
});
server.listen(process.env.PORT ?? 3000, "127.0.0.1", () => console.log(`http://127.0.0.1:${server.address().port}`));

// Closing the client ends its live queries, and so their responses.
for (const name of ["SIGINT", "SIGTERM"])
  process.on(name, () => graft.close().then(() => server.close().closeAllConnections()));
