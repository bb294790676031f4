/**
 * Issues linearizable reads directly on the nodes. The results are ignored, because the clients' history covers values.
 * The checkers examine only the index at which each read is served. Reads go to any node, with a bias towards nodes
 * that believe that they lead, of which there may be several.
 */
import { byteStringOf } from "../../lib/store/keys/bytes.ts";
import { encodeQuery } from "../../lib/store/keys/format.ts";
import type { Rng } from "../scenario/rng.ts";
import type { EventLoop } from "./event-loop.ts";
import type { SimulatedNode } from "./node.ts";

export interface ReaderOptions {
  readonly loop: EventLoop;
  readonly rng: Rng;
  readonly nodes: readonly SimulatedNode[];
  /** The longest pause between two reads. */
  readonly pauseMs: number;
}

const QUERY = encodeQuery({ type: "get", key: byteStringOf("k0") });

export class LocalReader {
  readonly #options: ReaderOptions;
  #isOver = false;

  constructor(options: ReaderOptions) {
    this.#options = options;
  }

  start(): void {
    const { loop, rng, pauseMs } = this.#options;
    loop.after(rng.scaled(pauseMs / 30, pauseMs), () => {
      if (this.#isOver) return;
      this.#readSomewhere();
      this.start();
    });
  }

  end(): void {
    this.#isOver = true;
  }

  #readSomewhere(): void {
    const { rng, nodes } = this.#options;
    const leaders = nodes.filter(({ isLeader }) => isLeader);
    const node = rng.pick(leaders.length > 0 && rng.chance(0.6) ? leaders : nodes);
    node.read("linearizable", QUERY, () => undefined);
  }
}
