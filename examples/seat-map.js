/**
 * A seat map that changes in every browser when somebody books a seat. A live query feeds server-sent events.
 *
 *     npx graft cluster --port 4222 --state-machine examples/seat-map-machine.js
 *     node examples/seat-map.js        in another terminal, and open http://127.0.0.1:3000 twice
 */
import { once } from "node:events";
import { createServer } from "node:http";
import { connect } from "graft-ts/client";

const PAGE = `<!doctype html><title>Seats</title><body><script>
new EventSource("/seats").onmessage = ({ data }) =>
  document.body.replaceChildren(...Object.entries(JSON.parse(data)).map(([seat, state]) =>
    Object.assign(document.createElement("button"), {
      textContent: seat,
      disabled: state !== "free",
      onclick: () => fetch("/seats/" + seat, { method: "POST" }),
    })));
</script>`;

const graft = await connect({ cluster: "graft" });
const hall = graft.machine();

async function sendSeats(response) {
  const left = new AbortController();
  const { signal } = left;
  response.on("close", () => left.abort());
  response.setHeader("content-type", "text/event-stream");
  for await (const seats of hall.watch.seatMap(undefined, { signal }))
    if (!response.write(`data: ${JSON.stringify(seats)}\n\n`)) await once(response, "drain", { signal });
}

const server = createServer(async ({ method, url }, response) => {
  try {
    if (method === "POST" && url.startsWith("/seats/")) await hall.commands.book(url.slice("/seats/".length));
    else if (url === "/seats") await sendSeats(response);
    else response.setHeader("content-type", "text/html").write(PAGE);
  } catch (error) {
    if (error.name !== "AbortError") console.error(error.message);
    response.statusCode = error.code === "MACHINE_REJECTED" ? 409 : 503;
  }
  response.end();
});
server.listen(process.env.PORT ?? 3000, "127.0.0.1", () => console.log(`http://127.0.0.1:${server.address().port}`));

// Closing the client ends its live queries, and so their responses.
for (const name of ["SIGINT", "SIGTERM"])
  process.on(name, () => graft.close().then(() => server.close().closeAllConnections()));
