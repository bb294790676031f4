/**
 * A custom state machine: a counter. Each node loads this module in its worker and applies the same commands in the
 * same order. A command is a number in decimal digits, and its result is the new sum. A query is empty and returns the
 * sum.
 *
 *     const cluster = await startCluster({ size: 3, stateMachine: "examples/counter-machine.js" });
 *     const { nats } = await cluster.access();
 *     const { client } = await connectClient({ servers: nats.servers, name: "me", cluster: "graft" });
 *     const { result } = await client.execute(Buffer.from("5"));
 */
class Counter {
  #sum = 0;

  apply(command) {
    // An invalid command is ignored. It is already in the log, and every node must reach the same result.
    const text = Buffer.from(command).toString();
    if (/^-?[0-9]{1,9}$/.test(text)) this.#sum += Number(text);
    return Buffer.from(String(this.#sum));
  }

  query() {
    return Buffer.from(String(this.#sum));
  }

  snapshot() {
    return [Buffer.from(String(this.#sum))];
  }

  async restore(chunks) {
    // A chunk can end anywhere, even inside a character, so join the bytes before decoding them.
    const parts = [];
    for await (const chunk of chunks) parts.push(chunk);
    this.#sum = Number(Buffer.concat(parts).toString());
  }
}

export const createStateMachine = () => new Counter();
