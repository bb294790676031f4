// What a cell of the table works with: the package, a NATS server, new folders, and a signal.
import { equal, rejects } from "node:assert/strict";
import { randomBytes } from "node:crypto";
import { once } from "node:events";
import { mkdtempSync, writeFileSync } from "node:fs";
import { connect, createServer } from "node:net";
import { join } from "node:path";

export class Scene {
  /** A cluster name that nothing else on the server uses. */
  name = `c${randomBytes(6).toString("hex")}`;
  #controller = new AbortController();
  #root;
  #proxies = [];

  constructor(graft, url, root) {
    this.graft = graft;
    this.url = url;
    this.#root = root;
  }

  get signal() {
    return this.#controller.signal;
  }

  abort = () => this.#controller.abort(new Error("the caller has given up"));

  /** Expects `call` to reject with the reason of the signal. */
  async isAborted(call) {
    await rejects(call, (error) => {
      equal(error, this.signal.reason);
      return true;
    });
  }

  newFolder() {
    return mkdtempSync(join(this.#root, "cell-"));
  }

  /** Returns a path at which no folder or file can be made, because it lies below a regular file. */
  badPath() {
    const file = join(this.newFolder(), "file");
    writeFileSync(file, "");
    return join(file, "n1");
  }

  /** Starts a proxy in front of the server. It does not keep the process alive. */
  async proxy() {
    const proxy = new StallingProxy(Number(new URL(this.url).port));
    this.#proxies.push(proxy);
    await proxy.listen();
    return proxy;
  }

  /** Returns the address of a proxy that aborts the signal when a connection reaches `stage`. */
  async abortingAt(stage) {
    const proxy = await this.proxy();
    void proxy.stallAt(stage).then(this.abort);
    return proxy.url;
  }

  /** The proxies accept no further connections. Those that are open must be closed by their owners. */
  end() {
    for (const proxy of this.#proxies) proxy.close();
  }
}

class StallingProxy {
  url = "";
  #port;
  #server = createServer((socket) => this.#accept(socket)).unref();
  #stall = null;

  constructor(port) {
    this.#port = port;
  }

  async listen() {
    await once(this.#server.listen(0, "127.0.0.1"), "listening");
    this.url = `nats://127.0.0.1:${this.#server.address().port}`;
  }

  close() {
    this.#server.close();
  }

  /**
   * Resolves when a new connection reaches `stage`. At "greeting" and "login" the connection then gets no answer. Any
   * other stage is a pattern of what the client sends, and that traffic goes on.
   */
  stallAt(stage) {
    return new Promise((onReached) => {
      this.#stall = { stage, onReached };
    });
  }

  #accept(client) {
    const { stage, onReached } = this.#stall ?? {};
    client.unref().on("error", () => undefined);
    if (stage === "greeting") {
      client.resume();
      onReached();
      return;
    }
    const server = connect(this.#port, "127.0.0.1").unref();
    server.on("error", () => undefined).on("close", () => client.destroy());
    server.pipe(client);
    client.on("close", () => server.destroy());
    client.on("data", (bytes) => {
      if (stage === "login" || stage?.test(bytes.toString("latin1"))) onReached();
      if (stage !== "login") server.write(bytes);
    });
  }
}
