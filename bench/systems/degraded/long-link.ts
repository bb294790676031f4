/**
 * A host's link with a delay that can change, as a TCP proxy on loopback. Its bandwidth is not limited, and it
 * lasts as long as the process.
 */
import { once } from "node:events";
import { type AddressInfo, connect, createServer, type Socket } from "node:net";
import { pause } from "../../clusters/waits.ts";

export class LongLink {
  /** The delay in each direction. */
  delayMs = 0;

  /** Resolves to a port whose connections reach `port` over this link. */
  async route(port: number): Promise<number> {
    const server = createServer({ noDelay: true }, (near) => {
      const far = connect({ port, host: "127.0.0.1", noDelay: true });
      this.#carry(near, far);
      this.#carry(far, near);
    });
    await once(server.listen(0, "127.0.0.1").unref(), "listening");
    return (server.address() as AddressInfo).port;
  }

  #carry(from: Socket, to: Socket): void {
    let previous: Promise<unknown> = Promise.resolve();
    const inOrder = (deliver: () => void): void => {
      previous = Promise.all([previous, this.delayMs > 0 && pause(this.delayMs)]).then(deliver);
    };
    from.on("data", (chunk) => inOrder(() => to.write(chunk)));
    from.on("close", () => inOrder(() => to.destroySoon()));
    from.on("error", () => undefined);
  }
}
