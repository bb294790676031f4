// The public calls that open something, and the ways in which each can end early. A cell gets a `Scene`, makes the
// call, and checks how it ends. The cluster "running" is up on the scene's server. Timeouts and drains are set to an
// hour, so a cell that leaves one of them running fails.
import { equal, rejects } from "node:assert/strict";
import { once } from "node:events";
import { readdirSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";

const REFUSED_LOGIN = "a refused login";
const DENIED = "a user without permissions";

/** These cells get a server whose only user, `MUTE_USER`, may neither publish nor subscribe. */
export const GUARDED_CELLS = [REFUSED_LOGIN, DENIED];
export const MUTE_USER = { user: "mute", pass: "secret" };

/** `kill()` returns before the connections have closed, so only in this row may timers run on for a moment. */
export const KILL_ROW = "what a cluster opens before kill()";

const HOUR_MS = 3_600_000;
const FIRST_REQUEST = /PUB /;
const HALF_A_MACHINE = join(import.meta.dirname, "../machines/half.mjs");
const MACHINE = join(import.meta.dirname, "../machines/blocks.mjs");

const fails = (call, code) => rejects(call, { code });
const never = () => new Promise(() => undefined);
const ignore = () => undefined;
const QUIET = { debug: ignore, info: ignore, warn: ignore, error: ignore };

function fail() {
  throw Object.assign(new Error("the callback has failed"), { code: "OF_THE_CALLBACK" });
}

/** The cells of a call that logs in to NATS. `call` gets the scene and options for its connection. */
const connectionCells = (call) => ({
  "a bad option": (scene) => fails(call(scene, { timeoutMs: -1 }), "INVALID_OPTION"),
  [REFUSED_LOGIN]: (scene) => fails(call(scene, {}), "NATS_REFUSED"),
  async "a server that never greets"(scene) {
    const proxy = await scene.proxy();
    void proxy.stallAt("greeting");
    await fails(call(scene, { servers: proxy.url, timeoutMs: 50 }), "NATS_UNREACHABLE");
  },
});

/** The cells of such a call that also takes the scene's signal. */
function abortCells(call) {
  const abortAt = (stage) => async (scene) => scene.isAborted(call(scene, { servers: await scene.abortingAt(stage) }));
  return {
    "an abort before the call"(scene) {
      scene.abort();
      return scene.isAborted(call(scene, {}));
    },
    "an abort right after the call"(scene) {
      const pending = call(scene, {});
      scene.abort();
      return scene.isAborted(pending);
    },
    "an abort before the server's greeting": abortAt("greeting"),
    "an abort during the login": abortAt("login"),
    "an abort at the first request": abortAt(FIRST_REQUEST),
  };
}

const natsOf = (scene, nats) => ({ servers: scene.url, timeoutMs: HOUR_MS, ...nats });

/** No cluster of that name answers. */
const clientOptions = (scene, nats) => ({ ...natsOf(scene, nats), cluster: scene.name, callTimeoutMs: HOUR_MS });

function clientRow(open, request) {
  const call = (scene, nats) => scene.graft[open](clientOptions(scene, nats));
  return {
    ...connectionCells(call),
    async "a close during a request"(scene) {
      const opened = await call(scene, {});
      const refused = fails(request(opened), "CLIENT_CLOSED");
      await opened.close();
      await refused;
    },
  };
}

const connectWithSignal = (scene, nats) => scene.graft.connect({ ...clientOptions(scene, nats), signal: scene.signal });

/** Leaves `client` with a lease to renew and a watch to follow, and its cluster with a TTL to count. */
async function holdThings({ name }, client) {
  await client.locks.acquire(name);
  await client.kv.put(`${name}/ephemeral`, "", { ephemeral: true });
  await client.kv.put(`${name}/expiring`, "", { ttlMs: HOUR_MS });
  await client.kv.mirror({ prefix: name });
}

/** Without further options, the node waits for two others that never come. */
const nodeOptions = (scene, nats, options) => ({
  cluster: { name: scene.name, size: 3 },
  nats: natsOf(scene, nats),
  dataDir: join(scene.newFolder(), "n1"),
  ...options,
});

function nodeRow(thread) {
  const start = (scene, nats, options) =>
    scene.graft.startNode(nodeOptions(scene, nats, { thread, logLevel: "silent", signal: scene.signal, ...options }));
  const startAlone = (scene, options) => start(scene, {}, { cluster: { name: scene.name, size: 1 }, ...options });
  const abortWhen = (scene, type) => ({ onWait: (on) => on.type === type && scene.abort() });
  return {
    ...connectionCells(start),
    ...abortCells(start),
    [DENIED]: (scene) => fails(start(scene, MUTE_USER), "NATS_REFUSED"),
    "a bad folder": (scene) => fails(start(scene, {}, { dataDir: scene.badPath() }), "DATA_FOLDER_UNREADABLE"),
    "a bad state machine": (scene) => fails(start(scene, {}, { stateMachine: HALF_A_MACHINE }), "MACHINE_UNUSABLE"),
    "a new folder without a size": (scene) => fails(start(scene, {}, { cluster: { name: "c" } }), "INVALID_OPTION"),
    "a cluster that refuses it": (scene) =>
      fails(start(scene, {}, { cluster: { name: "running" }, id: "n2", join: true }), "CLUSTER_SUPERVISED"),
    "an abort while it waits for others": (scene) => scene.isAborted(start(scene, {}, abortWhen(scene, "members"))),
    "an abort while it waits for admission": (scene) =>
      scene.isAborted(start(scene, {}, { join: true, ...abortWhen(scene, "admission") })),
    async "an abort while it catches up"(scene) {
      const founder = await startAlone(scene, { signal: undefined });
      const joiner = { cluster: { name: scene.name }, id: "n2", join: true, ...abortWhen(scene, "catchUp") };
      await scene.isAborted(start(scene, {}, joiner));
      await founder.close();
    },
    async "a folder in use, and an abort during a restart"(scene) {
      const dataDir = join(scene.newFolder(), "n1");
      const node = await startAlone(scene, { dataDir });
      await fails(startAlone(scene, { dataDir }), "DATA_FOLDER_IN_USE");
      await node.close();
      const servers = await scene.abortingAt(FIRST_REQUEST);
      await scene.isAborted(start(scene, { servers }, { dataDir, cluster: { name: scene.name } }));
    },
    async "a close while it leads, and its client holds a lock, keys and a mirror"(scene) {
      const node = await startAlone(scene);
      await holdThings(scene, node.client);
      await node.lead(ignore);
      await node.close();
    },
    async "a close while its client connects, and a call after it"(scene) {
      const proxy = await scene.proxy();
      const node = await start(scene, { servers: proxy.url }, { cluster: { name: scene.name, size: 1 } });
      const stalled = proxy.stallAt("login");
      const refused = fails(node.read(new Uint8Array(1)), "CLIENT_CLOSED");
      await stalled;
      await node.close();
      await refused;
      await fails(node.client.locks.request("late", ignore), "NODE_STOPPED");
    },
  };
}

const startGraftNode = (scene, nats, options) =>
  scene.graft.startNode(nodeOptions(scene, nats, { protocol: "graft", ...options }));

const startCluster = (scene, options) =>
  scene.graft.startCluster({ name: scene.name, size: 1, logLevel: "silent", drainMs: HOUR_MS, ...options });

/** What a cluster opens after its start, when `end` closes or kills it. */
function laterRow(end) {
  const isStopped = (call) => rejects(call, { code: /^(CLUSTER|NODE)_STOPPED$/ });
  const endDuring = (cluster, ...calls) => Promise.all([...calls.map(isStopped), end(cluster)]);
  const led = async (scene, options) => {
    const cluster = await startCluster(scene, options);
    await cluster.waitForLeader();
    return cluster;
  };
  const behindProxy = async (scene) => {
    const proxy = await scene.proxy();
    return { proxy, cluster: await led(scene, { nats: natsOf(scene, { servers: [proxy.url] }) }) };
  };
  return {
    async "clients that begin to connect, and clients that come later"(scene) {
      const cluster = await led(scene, { nats: [scene.url] });
      await endDuring(cluster, cluster.connect(), cluster.connect({ name: "named" }));
      await fails(cluster.connect(), "CLUSTER_STOPPED");
      await fails(cluster.connect({ name: "named", signal: scene.signal }), "CLUSTER_STOPPED");
    },
    async "clients that wait for the server's greeting and for their login"(scene) {
      const { proxy, cluster } = await behindProxy(scene);
      const calls = [];
      for (const stage of ["greeting", "login"])
        for (const options of [{}, { name: "named" }, { signal: scene.signal }]) {
          const stalled = proxy.stallAt(stage);
          calls.push(cluster.connect(options));
          await stalled;
        }
      await endDuring(cluster, ...calls);
    },
    async "a client that waits for a leader"(scene) {
      const { proxy, cluster } = await behindProxy(scene);
      await cluster.node("n1").crash();
      const asked = proxy.stallAt(FIRST_REQUEST);
      const connecting = cluster.connect({ signal: scene.signal });
      await asked;
      await endDuring(cluster, connecting);
    },
    async "a lease that is being expired"(scene) {
      const { proxy, cluster } = await behindProxy(scene);
      const client = await cluster.connect({ name: "named" });
      await client.kv.put("key", "value", { ephemeral: true });
      const stalled = proxy.stallAt("login");
      const expiring = cluster.client("named").expire();
      await stalled;
      await endDuring(cluster, expiring);
    },
    async "a node that is being added"(scene) {
      const { proxy, cluster } = await behindProxy(scene);
      const stalled = proxy.stallAt("login");
      const adding = cluster.add();
      await stalled;
      await endDuring(cluster, adding);
    },
    async "a node that restarts"(scene) {
      const { proxy, cluster } = await behindProxy(scene);
      await cluster.node("n1").crash();
      const stalled = proxy.stallAt("login");
      const restarting = cluster.node("n1").restart();
      await stalled;
      await endDuring(cluster, restarting);
    },
    async "a broker that restarts"(scene) {
      const cluster = await led(scene);
      await cluster.broker.stop({ force: true });
      await Promise.all([cluster.heal().catch(ignore), end(cluster)]);
    },
  };
}

/** Starts work of every kind that ignores its signal, and resolves to the signals that tell it of the loss. */
function startEndlessWork(cluster, client) {
  const options = { drainMs: HOUR_MS };
  const starts = [
    (work) => client.locks.request("lock", options, work),
    (work) => client.once("once", work, options),
    (work) => client.election("election").run(work, options),
    (work) => client.schedule("schedule", { everyMs: 1000 }).run(work, options),
    (work) => client.shards("shards", 1).run(work, options),
    (work) => cluster.node("n1").lead(work),
    (work) => cluster.node("n1").run(work),
  ];
  const started = (start) =>
    new Promise((resolve) => {
      const work = ({ lost }) => {
        resolve(lost);
        return never();
      };
      start(work).catch(ignore);
    });
  return Promise.all(starts.map(started));
}

const killDuringWork = (isClosing) => async (scene) => {
  const cluster = await startCluster(scene, { nats: [scene.url] });
  const losses = await startEndlessWork(cluster, await cluster.connect({ logger: QUIET }));
  const closing = isClosing ? cluster.close() : null;
  cluster.kill();
  await closing;
  await Promise.all(losses.map((lost) => lost.aborted || once(lost, "abort")));
};

/** A backup that fails leaves no file. */
async function backUp(scene, nats, options) {
  const folder = scene.newFolder();
  const file = join(folder, "backup");
  try {
    await scene.graft.backup(file, { ...clientOptions(scene, nats), signal: scene.signal, ...options });
    return file;
  } catch (error) {
    equal(readdirSync(folder).length, 0);
    throw error;
  }
}

const goodBackup = (scene) => backUp(scene, {}, { cluster: "running", signal: undefined });

/** Returns the folder of a stopped node. */
async function stoppedFolder(scene, options) {
  const dataDir = scene.newFolder();
  await (await startCluster(scene, { dataDir, nats: [scene.url], ...options })).close();
  return join(dataDir, "n1");
}

function junkFile(scene) {
  const file = join(scene.newFolder(), "junk");
  writeFileSync(file, "This is neither a backup nor a log.");
  return file;
}

const abortingAtProgress = (scene) => ({ signal: scene.signal, onProgress: scene.abort });

export const TABLE = {
  connect: {
    ...clientRow("connect", (client) => client.locks.request("lock", ignore)),
    ...abortCells(connectWithSignal),
    [DENIED]: (scene) => fails(connectWithSignal(scene, MUTE_USER), "NATS_REFUSED"),
    async "a close while it holds a lock, keys and a mirror"(scene) {
      const client = await scene.graft.connect({ ...clientOptions(scene), cluster: "running", logger: QUIET });
      await holdThings(scene, client);
      await client.close();
    },
  },
  connectKv: clientRow("connectKv", ({ client }) => client.get("key")),
  connectClient: clientRow("connectClient", ({ client }) => client.query(new Uint8Array(1), "linearizable")),
  connectMembers: clientRow("connectMembers", ({ client }) => client.list()),
  connectOperator: clientRow("connectOperator", (operator) => operator.namespaces()),
  clusterStatus: connectionCells((scene, nats) => scene.graft.clusterStatus(clientOptions(scene, nats))),
  "startNode in a worker": nodeRow("worker"),
  "startNode in the caller's thread": nodeRow("same"),
  "startNode of protocol graft": {
    ...connectionCells(startGraftNode),
    [DENIED]: (scene) => fails(startGraftNode(scene, MUTE_USER), "NATS_REFUSED"),
    "a bad folder": (scene) => fails(startGraftNode(scene, {}, { dataDir: scene.badPath() }), "DATA_FOLDER_UNREADABLE"),
    async "a folder of another cluster, and a close right after the start"(scene) {
      const dataDir = scene.newFolder();
      await (await startGraftNode(scene, {}, { dataDir })).close();
      await fails(
        startGraftNode(scene, {}, { dataDir, cluster: { name: "other", size: 3 } }),
        "DATA_FOLDER_OF_ANOTHER",
      );
    },
  },
  startCluster: {
    ...connectionCells((scene, nats) => startCluster(scene, { nats: natsOf(scene, nats) })),
    "a bad folder": (scene) => fails(startCluster(scene, { dataDir: scene.badPath() }), "DATA_FOLDER_UNREADABLE"),
    "a bad state machine": (scene) => fails(startCluster(scene, { stateMachine: HALF_A_MACHINE }), "MACHINE_UNUSABLE"),
    [DENIED]: (scene) => fails(startCluster(scene, { nats: natsOf(scene, MUTE_USER) }), "NATS_REFUSED"),
    "a port in use": (scene) => fails(startCluster(scene, { port: Number(new URL(scene.url).port) }), "INVALID_OPTION"),
    "a name in use": (scene) => fails(startCluster(scene, { name: "running", nats: [scene.url] }), "CLUSTER_EXISTS"),
  },
  "what a cluster opens before close()": {
    ...laterRow((cluster) => cluster.close()),
    async "a client that work connects during its drain"(scene) {
      const cluster = await startCluster(scene, { nats: [scene.url] });
      let closing;
      await cluster.node("n1").lead(async () => {
        closing = cluster.close();
        await (await cluster.connect()).kv.put("last", "words");
      });
      await closing;
    },
  },
  [KILL_ROW]: {
    ...laterRow((cluster) => cluster.kill()),
    "work that never returns": killDuringWork(false),
    "work that a close() is draining": killDuringWork(true),
  },
  runChaos: {
    async "a bad history file, and a close during the run"(scene) {
      const cluster = await startCluster(scene, { size: 3, nats: [scene.url] });
      const options = { level: "gentle", durationMs: HOUR_MS, clients: 1 };
      await fails(scene.graft.runChaos(cluster, { ...options, historyFile: scene.badPath() }), "INVALID_OPTION");
      await fails(scene.graft.runChaos(cluster, { ...options, onTimeline: () => cluster.close() }), "CLUSTER_STOPPED");
    },
  },
  backup: {
    ...connectionCells(backUp),
    ...abortCells(backUp),
    [DENIED]: (scene) => fails(backUp(scene, MUTE_USER), "BACKUP_FAILED"),
    "a bad folder": (scene) => fails(scene.graft.backup(scene.badPath(), clientOptions(scene)), "BACKUP_NOT_WRITTEN"),
    "a cluster that does not answer": (scene) => fails(backUp(scene, {}, { callTimeoutMs: 50 }), "BACKUP_FAILED"),
    "an abort during the transfer": (scene) =>
      scene.isAborted(backUp(scene, {}, { cluster: "running", onProgress: scene.abort })),
    "a callback that throws": (scene) =>
      fails(backUp(scene, {}, { cluster: "running", onProgress: fail }), "OF_THE_CALLBACK"),
  },
  verify: {
    "a bad file": (scene) => fails(scene.graft.verify(junkFile(scene)), "BACKUP_UNREADABLE"),
    "an abort in a file": async (scene) =>
      scene.isAborted(scene.graft.verify(await goodBackup(scene), abortingAtProgress(scene))),
    "a callback that throws in a folder": async (scene) =>
      fails(scene.graft.verify(await stoppedFolder(scene), { onProgress: fail }), "OF_THE_CALLBACK"),
  },
  restore: {
    "a bad file": (scene) =>
      fails(scene.graft.restore(junkFile(scene), { dataDir: scene.newFolder() }), "BACKUP_UNREADABLE"),
    "a bad folder": async (scene) =>
      fails(scene.graft.restore(await goodBackup(scene), { dataDir: scene.badPath() }), "DATA_FOLDER_UNREADABLE"),
    async "a folder that is not empty"(scene) {
      const file = await goodBackup(scene);
      await fails(scene.graft.restore(file, { dataDir: dirname(file) }), "DATA_FOLDER_NOT_EMPTY");
    },
    async "an abort while the folder is locked"(scene) {
      const options = { dataDir: scene.newFolder(), ...abortingAtProgress(scene) };
      await scene.isAborted(scene.graft.restore(await goodBackup(scene), options));
    },
  },
  rescue: {
    "an empty folder": (scene) => fails(scene.graft.rescue(scene.newFolder()), "NOTHING_TO_RESCUE"),
    "a callback that throws": async (scene) =>
      fails(scene.graft.rescue(await stoppedFolder(scene), { confirm: fail }), "OF_THE_CALLBACK"),
    async "a bad state machine, and a callback that throws, in a worker"(scene) {
      const folder = await stoppedFolder(scene, { stateMachine: MACHINE });
      await fails(scene.graft.rescue(folder, { stateMachine: HALF_A_MACHINE }), "MACHINE_UNUSABLE");
      await fails(scene.graft.rescue(folder, { stateMachine: MACHINE, confirm: fail }), "OF_THE_CALLBACK");
    },
  },
};
