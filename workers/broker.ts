/**
 * Runs the embedded broker in a worker of its own, so that no node's work delays the messages of another node.
 * `src/lab/broker/protocol.ts` defines the messages between this worker and its parent.
 */
import { type MessagePort, workerData } from "node:worker_threads";
import type {
  BrokerLinkFaults,
  BrokerLinkMessage,
  BrokerMessage,
  BrokerRequest,
  BrokerWorkerData,
} from "../src/lab/broker/protocol.ts";
import { type Broker, startBroker } from "../src/lab/broker/server.ts";
import { FreezeCell } from "../src/lab/cluster/freeze-cell.ts";
import { isGraftError } from "../src/lib/errors.ts";

function serveLinks(broker: Broker, first: BrokerLinkFaults, port: MessagePort): void {
  const emit = (message: BrokerLinkMessage): void => port.postMessage(message);
  broker.setFaults(first);
  broker.onName = (name) => emit({ type: "connected", name });
  broker.onBroken = (link) => emit({ type: "broken", link });
  port.on("message", (faults: BrokerLinkFaults) => {
    broker.setFaults(faults);
    emit({ type: "faultsSet" });
  });
  port.unref();
}

async function run({ control: port, options, freeze, links, sites }: BrokerWorkerData): Promise<void> {
  const emit = (message: BrokerMessage): void => port.postMessage(message);
  try {
    const broker = await startBroker(options, sites);
    if (links !== undefined) serveLinks(broker, links.faults, links.port);
    const freezeCell = freeze === undefined ? null : new FreezeCell(freeze);
    // The listener is registered before "ready" is sent. Once the port is closed, nothing keeps the worker alive.
    port.on("message", async ({ type }: BrokerRequest) => {
      if (type === "freeze") return freezeCell?.freeze(() => emit({ type: "freezing" }));
      await broker.close();
      port.close();
    });
    emit({ type: "ready", url: broker.url, port: broker.port, sitePorts: broker.sitePorts });
  } catch (error) {
    if (!isGraftError(error)) throw error;
    const { code, message, values } = error;
    emit({ type: "failed", error: { code, message, values } });
    port.close();
  }
}

void run(workerData);
