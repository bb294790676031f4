// The live queries of `live-queries.mjs`.

/**
 * Starts `each` live queries on each of `clients` clients, and resolves when all have their first result. `open`
 * connects a client.
 */
export async function startWatchers(open, { clients, each, areEqual }) {
  const grafts = [];
  while (grafts.length < clients) grafts.push(await open());
  let results = 0;
  let awaited = { results: 0, resolve: () => undefined };

  /** Resolves when there has been one further result for each live query. */
  const untilAllHaveNext = () =>
    new Promise((resolve) => {
      awaited = { results: results + clients * each, resolve };
      if (clients === 0) resolve();
    });

  async function consume(graft, input) {
    for await (const _ of graft.machine().watch.count(input)) if (++results === awaited.results) awaited.resolve();
  }

  const started = untilAllHaveNext();
  for (const graft of grafts) for (let number = 0; number < each; number++) void consume(graft, areEqual ? 0 : number);
  await started;
  return { untilAllHaveNext, results: () => results, close: () => Promise.all(grafts.map((graft) => graft.close())) };
}
