/**
 * One Raft node in a thread of its own: the composition root that a supervisor spawns. Law: the thread ends when its node has
 * stopped, for whatever reason, and says why before.
 */
import { setTimeout as pause } from "node:timers/promises";
import { parentPort, workerData } from "node:worker_threads";
import { expose } from "comlink";
import nodeEndpoint from "comlink/dist/esm/node-adapter.mjs";
import { pino } from "pino";
import { FaultPorts } from "../src/lab/faults/fault-ports.ts";
import type { Lease } from "../src/lib/core/effect.ts";
import type { Driver } from "../src/lib/driver/driver.ts";
import { GraftError } from "../src/lib/errors.ts";
import { type NodeOptions, realEnvironment } from "../src/lib/node/environment.ts";
import { LeaseCell } from "../src/lib/node/lease-cell.ts";
import { type OpenNode, openNode } from "../src/lib/node/open-node.ts";
import { Rehearsal } from "../src/lib/node/rehearsal.ts";
import { loadMachine, openWithMachineCheck } from "../src/lib/node/state-machine-module.ts";
import { installErrorTransfer, plainError } from "../src/lib/node/worker/error-transfer.ts";
import { FreezeCell } from "../src/lib/node/worker/freeze-cell.ts";
import { ownThreadId } from "../src/lib/node/worker/os-thread.ts";
import type { NodeApi, NodeEvent, NodeWorkerData } from "../src/lib/node/worker/protocol.ts";

type Forming = Awaited<ReturnType<OpenNode["openFormation"]>>;

const given: NodeWorkerData = workerData;
const { nodeId, clusterName, folder, timing, snapshotEvery, stateMachine, priority, recording } = given;
const { drainMs, logLevel, lease, freeze, events } = given;
const { security, clusterKeyFile, sizes = {}, hints, faulty = false } = given;
if (parentPort === null) throw new Error("this file runs as a worker of the supervisor");

const faults = faulty ? new FaultPorts({ clusterName, nodeId, onTorn: fallen }) : null;
const world = faults?.over(realEnvironment) ?? realEnvironment;

const tell = (event: NodeEvent): void => events.postMessage(event);

tell({ type: "thread", id: ownThreadId() });

const log = pino(
  { level: logLevel, base: { cluster: clusterName, node: nodeId } },
  { write: (line: string) => tell({ type: "log", line: line.trimEnd() }) },
);

const freezeWord = new FreezeCell(freeze);
const leaseWord = new LeaseCell(lease);

/** The word first: who is told of it looks there. */
function setLease(held: Lease | null): void {
  if (leaseWord.write(held, () => world.clock.nowMs())) tell({ type: "lease" });
}

/** In the middle of a write, as it was asked to: a crash on request, and no failure of the worker's. */
function fallen(): void {
  tell({ type: "torn" });
  tell({ type: "stopped", error: null });
  process.exit();
}

let node: OpenNode | null = null;
let driver: Driver | null = null;
let starting: Promise<void> | null = null;
let forming: Forming | null = null;
/** It ends, perhaps in the middle of a start: what that opens yet is closed at once. */
let isClosing = false;
const rehearsal = new Rehearsal(timing);

function opened<T>(part: T | null): T {
  if (part === null) throw new GraftError("NODE_STOPPED", `${nodeId} has not been started`, { node: nodeId });
  return part;
}

/** Of a node that has not started: a start that is under way finds nothing to start. */
async function letGo(): Promise<void> {
  const unstarted = node;
  node = null;
  await unstarted?.close();
}

/** The port is closed by this side, so that what was told arrives before the thread is gone. */
function stopped(error: GraftError | null): void {
  isClosing = true;
  forming?.close();
  rehearsal.close();
  tell({ type: "stopped", error: error === null ? null : plainError(error) });
  events.close();
  parentPort?.unref();
}

/** The first election goes before it; who forms a cluster listens for longer first. */
const ANSWER_AFTER_MS = 100;

/** Of a cluster that a supervisor has formed: or a process that comes later would take its name for free, and form a second. */
async function answerOthers(formed: OpenNode): Promise<void> {
  await pause(ANSWER_AFTER_MS, undefined, { ref: false });
  if (isClosing) return;
  try {
    forming = await formed.openFormation({ aim: "answer", size: null, leaseMs: 0, onWait: () => undefined });
    if (isClosing) forming.close();
    await forming.run();
  } catch (err) {
    // Who ends has nothing to tell them.
    if (!isClosing) log.warn({ err }, "cannot tell newcomers that there is a cluster");
  }
}

async function start(): Promise<void> {
  await rehearsal.beforeStart();
  driver = await opened(node).start();
  tell({ type: "started" });
  if (forming === null) void answerOthers(opened(node));
}

const api: NodeApi = {
  async open(natsServers) {
    const own = stateMachine === null ? {} : { createStateMachine: await loadMachine(stateMachine) };
    const options: NodeOptions = {
      ...own,
      nodeId,
      clusterName,
      folder,
      natsServers,
      security,
      ...(clusterKeyFile === null ? {} : { clusterKeyFile }),
      timing,
      snapshotEvery,
      sizes,
      ...(hints === undefined ? {} : { hints }),
      priority,
      ...(given.preferences === undefined ? {} : { preferences: given.preferences }),
      recording,
      log,
      observer: {
        work: leaseWord.work.forDriver(drainMs, () => tell({ type: "lease" })),
        onLease: setLease,
        // Behind what the node has just said to others, which leaves at the end of this turn: they are waited for.
        onAnnounce: (announcement) =>
          queueMicrotask(() => {
            tell({ type: "announce", announcement });
            void rehearsal.heard(announcement.to);
          }),
        onObservation: (testimony) => tell({ type: "testimony", observation: testimony }),
        onWhy: (why) => tell({ type: "why", update: why }),
        onStopped: stopped,
      },
    };
    node = await openWithMachineCheck(folder, stateMachine !== null, () => openNode(options, world));
    if (isClosing) await letGo();
    const { identity, formation, latest } = opened(node);
    return { incarnation: identity.incarnation, formation, latest };
  },
  form: (formation) => opened(node).form(formation),
  refuseSecondCluster: (size, leaseMs) => opened(node).refuseSecondCluster(size, leaseMs),
  async formAmongOthers(asked) {
    forming = await opened(node).openFormation({ ...asked, onWait: (on) => tell({ type: "waits", on }) });
    if (isClosing) forming.close();
    return forming.run();
  },
  /** Once, whoever asks for it again: a second driver would write to the same log. */
  start() {
    starting ??= start();
    return starting;
  },
  report: () => opened(driver).report(),
  request: (request) => new Promise((resolve) => opened(driver).request(request, resolve)),
  takeSnapshot: () => opened(driver).takeSnapshot(),
  transferLeadership: (to, by) => opened(driver).transferLeadership(to, by),
  changeMembers: (change, timeoutMs) => opened(driver).changeMembers(change, timeoutMs),
  leave: (timeoutMs) => opened(forming).leave(timeoutMs),
  formation: () => opened(driver).formation(),
  stateHash: () => opened(driver).stateHash(),
  dumpRecording: (file) => opened(driver).dumpRecording(file),
  setFaults: (told) => faults?.set(told),
  // At once: what came meanwhile would be heard before the next turn.
  freeze: () => freezeWord.freeze(() => tell({ type: "freezing" })),
  async close() {
    isClosing = true;
    forming?.close();
    rehearsal.close();
    if (driver !== null) return driver.close();
    await letGo();
    stopped(null);
  },
};

installErrorTransfer();
expose(api, nodeEndpoint(parentPort));
