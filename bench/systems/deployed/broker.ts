/** The one broker over which graft-ts or the floor is deployed. */
import { get, type IncomingMessage } from "node:http";
import { createRequire } from "node:module";
import { json } from "node:stream/consumers";
import { startNatsServer } from "../../../src/lab/broker/nats-server.ts";
import { openBroker } from "../../../src/lab/cluster/broker-handle.ts";
import { freePorts, natsServerProgram } from "../../clusters/scratch.ts";
import type { BenchBroker } from "../../harness/arguments.ts";

export interface DeployedBroker {
  readonly title: string;
  readonly url: string;
  readonly pids: readonly number[];
  /** Resolves to the number of messages that have been published so far. Only a nats-server reports it. */
  published?(): Promise<number>;
  close(): Promise<void>;
}

/** The copy of `nats` in the bundles lacks JetStream, so the peers load the installed package. */
export const loadNats = (): typeof import("nats") => createRequire(import.meta.url)("nats");

export const brokerAbsence = (kind: BenchBroker): string | null =>
  kind === "nats-server" && natsServerProgram() === null ? "there is no nats-server on PATH" : null;

/** A nats-server gets no configuration but a monitoring port. */
export async function deployBroker(kind: BenchBroker): Promise<DeployedBroker> {
  if (kind === "embedded") {
    const broker = await openBroker([], kind);
    return { title: "embedded broker", url: broker.servers[0] ?? "", pids: [], close: () => broker.close() };
  }
  const [port] = await freePorts(1);
  const monitor = `127.0.0.1:${port}`;
  const executable = natsServerProgram() ?? "nats-server";
  const { version, url, pid, close } = await startNatsServer({ executable, configuration: `http: "${monitor}"` });
  async function published(): Promise<number> {
    const response = await new Promise<IncomingMessage>((resolve, reject) =>
      get(`http://${monitor}/varz`, { agent: false }, resolve).on("error", reject),
    );
    return ((await json(response)) as { in_msgs: number }).in_msgs;
  }
  return { title: `nats-server ${version}`, url, pids: [pid], published, close };
}
