/**
 * Runs a cluster of one node as a process, on the real file system. It is controlled by the lines below, on stdin. It
 * prints `acknowledged` only for a command that the node has acknowledged to a client.
 *
 *   node disk-node.mjs FOLDER       propose COUNT BYTES | snapshot | report | journal | close
 */

import { randomBytes } from "node:crypto";
import { createInterface } from "node:readline";
import type { Logger } from "../../src/lib/platform/log.ts";
import { realClock } from "../../src/lib/platform/real-clock.ts";
import { initialState } from "../../src/lib/raft/core/state.ts";
import { configurationOfVoters, FEATURE_LEVEL_MAX } from "../../src/lib/raft/core/types.ts";
import { Driver } from "../../src/lib/raft/driver/driver.ts";
import { latestChunks } from "../../src/lib/raft/driver/snapshots/snapshot-manager.ts";
import type { Transport } from "../../src/lib/raft/ports/transport.ts";
import { Sessions } from "../../src/lib/service/apply/sessions.ts";
import type { ClientListener } from "../../src/lib/service/ports/client-listener.ts";
import { serviceFor } from "../../src/lib/service/service.ts";
import { openStorage } from "../../src/lib/storage/open-storage.ts";
import { realFileSystem } from "../../src/lib/storage/real-file-system.ts";
import { Store } from "../../src/lib/store/store.ts";
import { noTraffic } from "../lib/raft/driver/fake-transport.ts";
import { idleCoordinator } from "../lib/raft/driver/idle-coordinator.ts";
import { JournalMachine } from "../lib/raft/driver/journal-machine.ts";

const print = (line: object): void => void process.stdout.write(`${JSON.stringify(line)}\n`);
const quiet: Logger = { debug: () => undefined, info: () => undefined, warn: () => undefined, error: () => undefined };
const nobody: Transport = {
  start: async (_, { onConnected }) => onConnected(""),
  send: () => undefined,
  probe: () => undefined,
  detector: null,
  counters: noTraffic(),
  close: async () => undefined,
};
const listener: ClientListener = { open: () => undefined, close: () => undefined };

const folder = process.argv[2] ?? "";
const storage = await openStorage({
  fileSystem: realFileSystem,
  folder,
  clusterName: "c",
  nodeId: "n1",
  makeIncarnation: () => "1".repeat(32),
});
const { hardState, base, entries } = storage.recovered;
const self = { id: "n1", incarnation: "1".repeat(32) };
const timing = { electionTimeoutMinMs: 100, electionTimeoutMaxMs: 200, heartbeatMs: 20, earlyStartStepMs: 5 };
const machine = new JournalMachine();
const stateMachine = new Sessions(machine, new Store());
// There may be a snapshot to restore whatever `snapshotEvery` says, because a full disk makes the node take one and
// compact its log.
const snapshot = storage.snapshots.latest;
if (snapshot !== null) await stateMachine.restore(latestChunks(storage.snapshots));
const state = initialState({
  self,
  configuration: configurationOfVoters([self], 0, FEATURE_LEVEL_MAX),
  hardState,
  timing,
  seed: 1,
  base,
  snapshot,
  entries,
});
const service = serviceFor({
  state,
  clusterId: "c-id",
  clock: realClock,
  log: quiet,
  listener,
  sessions: stateMachine,
  randomHex: () => randomBytes(16).toString("hex"),
  coordinator: idleCoordinator,
});
const driver = new Driver({
  ...service,
  state,
  identity: { clusterName: "c", clusterId: "c-id", nodeId: "n1", incarnation: self.incarnation },
  storage,
  snapshotEvery: Number.POSITIVE_INFINITY,
  transport: nobody,
  clock: realClock,
  log: quiet,
  observer: {
    onLease: () => undefined,
    onAnnounce: ({ to }) => print({ type: "role", role: to.role }),
    onStopped: (error) => {
      print({ type: "stopped", code: error?.code ?? null });
      process.exit(0);
    },
  },
});

let next = 0;

function propose(count: number, bytes: number): void {
  const run = `${process.pid}-${next}`;
  next += count;
  let left = count;
  for (let i = 0; i < count; i++) {
    const text = `${run}-${i}`.padEnd(bytes, ".");
    const command = new TextEncoder().encode(text);
    driver.application.request({ type: "propose", clientId: 0, sequence: 0, command }, (response) => {
      if (response.type === "ok") print({ type: "acknowledged", text: text.replaceAll(".", "") });
      else if (response.type === "error")
        print({ type: "refused", code: response.code, mayHaveExecuted: response.mayHaveExecuted });
      left -= 1;
      if (left === 0) print({ type: "answered" });
    });
  }
}

createInterface({ input: process.stdin }).on("line", (line) => {
  const [verb, count, bytes] = line.split(" ");
  if (verb === "propose") propose(Number(count), Number(bytes));
  if (verb === "snapshot") driver.takeSnapshot();
  if (verb === "report") print({ type: "report", ...driver.report() });
  if (verb === "journal") print({ type: "journal", texts: machine.journal.map((text) => text.replaceAll(".", "")) });
  if (verb === "close") void driver.close();
});
await driver.start();
print({ type: "ready", pid: process.pid });
