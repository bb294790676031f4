/**
 * Runs the activities of the coordination workload on one live client. Now and then a fault
 * hits the client as a holder.
 */
import { abortablePause, onAbort, sharedController } from "../../lib/platform/signals.ts";
import type { Rng } from "../rng.ts";
import { type ActivityDeps, failed, GIVEN_UP, repeatActivity, type WorkloadProcess } from "../workload/activity.ts";
import {
  acquiring,
  election,
  lock,
  mixedLimits,
  readWrite,
  semaphore,
  severalNames,
} from "../workload/claim-activities.ts";
import type { RecordedClient } from "../workload/clients/recorded-client.ts";
import type { Recorder } from "../workload/clients/recorder.ts";
import { conditional, mirroring } from "../workload/compared-activities.ts";
import { COUNTER_KEYS, counting, sweeping, updating } from "../workload/extended-key-activities.ts";
import { burst, expiring, transfer, watching } from "../workload/key-activities.ts";

export interface CoordinationClientOptions extends Pick<ActivityDeps, "prefix" | "report"> {
  readonly client: RecordedClient;
  readonly recorder: Recorder;
  readonly rng: Rng;
  readonly isWatcher: boolean;
  /**
   * A deletion of a prefix that is interrupted leaves many keys, so only a namespace that is
   * deleted later should have them.
   */
  readonly deletesPrefixes: boolean;
  /** All clients that use the prefix. */
  readonly peers: readonly RecordedClient[];
  /** Aborts when the round is over. */
  readonly over: AbortSignal;
  readonly evict: () => void;
  readonly onKilled: () => void;
}

export const CLIENT_TTL_MS = 1_000;

/** The chance that a fault hits the holder of a claim. */
const FAULT_CHANCE = 0.04;

/** The activities go on until the client has ended. */
export function startActivities(options: CoordinationClientOptions): void {
  const { client, recorder, prefix, rng, peers, report } = options;
  const process = processOf(client, rng);
  const calm = sharedController();
  onAbort(options.over, () => client.process.input(() => calm.abort(GIVEN_UP)));
  const deps: ActivityDeps = {
    process,
    prefix,
    report,
    ttlMs: CLIENT_TTL_MS,
    calm: calm.signal,
    nowMs: () => recorder.clock.nowMs(),
    record(event) {
      recorder.record(event);
      if (event.type === "granted" && !client.hasEnded && rng.chance(FAULT_CHANCE))
        process.busyUntilMs = deps.nowMs() + hit(options);
    },
    beginPut: (put) => (outcome) => {
      const { key, value, claim } = put;
      if (outcome.type === "done" && outcome.revision !== null)
        recorder.record({ type: "written", changes: [{ key, value, revision: outcome.revision }] });
      else if (outcome.type === "refused" && outcome.code === "LOCK_LOST" && claim !== undefined)
        recorder.record({ type: "revoked", claim });
    },
  };
  const queues: ActivityDeps["queues"] = {
    requested: (name, claim) => client.queued(name, claim),
    answered(name, claim) {
      client.answered(name, claim);
      client.queue(name, peers).catch((error: unknown) => failed(deps, error));
    },
  };
  // A query shows a claim's place only if the claim waits for one lock.
  for (const create of [lock, semaphore, readWrite, mixedLimits])
    void repeatActivity(create({ ...deps, queues }), deps);
  const others = [
    severalNames,
    acquiring,
    election,
    expiring,
    burst,
    transfer,
    conditional,
    counting,
    updating,
    ...(options.isWatcher ? [watching([""])] : [watching(COUNTER_KEYS, "key"), mirroring]),
    ...(options.deletesPrefixes ? [sweeping] : []),
  ];
  for (const create of others) void repeatActivity(create(deps), deps);
}

function processOf(client: RecordedClient, rng: Rng): WorkloadProcess {
  const { name, graft, releasesOnDisconnect } = client;
  let count = 0;
  return {
    name,
    graft,
    releasesOnDisconnect,
    rng,
    working: 0,
    busyUntilMs: 0,
    get isClosing() {
      return client.hasEnded;
    },
    newId: () => `${name}-${++count}`,
    sleep: (forMs, signal = new AbortController().signal) => abortablePause(client.process.clock, forMs, signal),
  };
}

/** Starts a fault, and returns its duration. Most faults outlast the lease, so that the holder's next write is late. */
function hit({ client, rng, evict, onKilled }: CoordinationClientOptions): number {
  const forMs = CLIENT_TTL_MS * (0.5 + 2 * rng.unit());
  const kind = rng.unit();
  if (kind < 0.35) client.process.clog(forMs);
  else if (kind < 0.5) client.process.disconnect(forMs);
  else if (kind < 0.7) client.pause(forMs);
  else if (kind < 0.85) evict();
  else void client.kill().then(onKilled);
  return forMs;
}
