/**
 * Clients receive changes and grants while pushes are lost, repeated and late. One client increments a counter, so
 * each change shows whether another is missing. The others watch and mirror the counter, and compete for a lock and
 * for a series of `once` names.
 */
import type { Graft } from "../../../lib/client/graft.ts";
import type { StoredEntry } from "../../../lib/client/values/kv-entry.ts";
import type { Rng } from "../../rng.ts";
import { cutLink, type LinkRule } from "../environment/link-conditions.ts";
import type { FaultTable, FaultTools } from "../faults/tools.ts";
import { Loops, type Workload } from "./workload.ts";

const COUNTER = "counter";
const ONCE_EVERY_MS = 2000;
const MIRROR_CHECK_MS = 250;
const RECEIVERS = ["w1", "w2"];

const counterIn = (entry: Pick<StoredEntry, "string"> | undefined): number => Number(entry?.string() ?? 0);

/** Loses, repeats and delays messages. A message may be so late that its stream has ended. */
const disturbed = (rng: Rng, from: string | null, to: string | null): LinkRule => ({
  from,
  to,
  loss: rng.scaled(0.02, 0.3),
  duplication: rng.scaled(0.02, 0.5),
  reordering: rng.scaled(0.02, 0.5),
  reorderMs: rng.scaled(20, 4000),
});

export class WatchesWorkload extends Loops implements Workload {
  readonly forbidsRollback = true;
  /** The values of the counter that were acknowledged, and when. */
  readonly #writes: { readonly value: number; readonly atMs: number }[] = [];
  /** The last value of each watch and mirror. */
  readonly #shown = new Map<string, number>();
  /** The latest grant of the lock. */
  #holder: { readonly fencingToken: number; readonly lost: AbortSignal } | null = null;
  /** The `once` names for which a call has returned. */
  readonly #completed = new Set<string>();

  start(): void {
    const { environment, rng } = this.deps;
    const { kv } = environment.connect("incrementer");
    const write = async () => this.#writes.push({ value: await kv.increment(COUNTER), atMs: environment.loop.nowMs });
    void this.repeat("an increment", write, () => rng.scaled(2, 1000));
    for (const name of RECEIVERS) {
      const graft = environment.connect(name);
      const following = [this.#watch(`the watch of ${name}`, graft), this.#mirror(`the mirror of ${name}`, graft)];
      Promise.all(following).catch((error: unknown) => environment.report("client", `${name} threw ${String(error)}`));
      for (const loop of ["a lock", "another lock"]) void this.repeat(`${loop} of ${name}`, () => this.#hold(graft));
      void this.repeat(`a once of ${name}`, () => this.#runOnce(graft));
    }
    // One client has a bad link until the faults end, whichever faults the seed draws.
    environment.conditions.begin(disturbed(rng, null, "w1"));
  }

  faults(tools: FaultTools): FaultTable {
    const { rng } = tools;
    const onLink = (ruleFor: (client: string) => LinkRule) => (): string => {
      const client = rng.pick(RECEIVERS);
      tools.applyRules([ruleFor(client)], rng.scaled(100, 6000));
      return client;
    };
    return {
      disturbPushes: onLink((client) => disturbed(rng, null, client)),
      // A repeated request opens a second stream to the same reply subject.
      disturbRequests: onLink((client) => disturbed(rng, client, null)),
      deafenClient: onLink((client) => cutLink(null, client)),
    };
  }

  override unfinished(): string | null {
    const behind = [...this.#shown].find(([, value]) => value < (this.#writes.at(-1)?.value ?? 0));
    return behind === undefined ? super.unfinished() : `${behind[0]} lacks the last change`;
  }

  /**
   * The mirror joins the open stream of the watch. It must show each write that was acknowledged more than `ageMs` ago.
   */
  async #mirror(name: string, { kv }: Graft): Promise<void> {
    const { environment, rng } = this.deps;
    this.#shown.set(name, 0);
    await environment.sleep(rng.scaled(1, 4000));
    const mirror = await kv.mirror({ key: COUNTER });
    // Beside a stray cluster it may emit WRONG_CLUSTER, which would otherwise become a process warning.
    mirror.on("error", ({ code }) => environment.trace.write(`${name}: its mirror reports ${code}`));
    for (; ; await environment.sleep(MIRROR_CHECK_MS)) {
      const shown = counterIn(mirror.get(COUNTER));
      const { ageMs } = mirror;
      const due = this.#writes.findLast(({ atMs }) => atMs < environment.loop.nowMs - ageMs)?.value ?? 0;
      if (shown < due) environment.report("watch", `${name} is ${Math.round(ageMs)} ms old with ${shown}, not ${due}`);
      this.#shown.set(name, shown);
    }
  }

  async #watch(name: string, { kv }: Graft): Promise<void> {
    this.#shown.set(name, 0);
    for await (const batch of kv.watch({ prefix: COUNTER }))
      if (batch.type === "reset") this.#shown.set(name, counterIn(batch.entries[0]));
      else
        for (const value of batch.changes.map((change) => (change.type === "put" ? counterIn(change) : 0))) {
          const last = this.#shown.get(name);
          if (value - 1 !== last) this.deps.environment.report("watch", `${name} got ${value} after ${last}`);
          this.#shown.set(name, value);
        }
  }

  #hold({ locks }: Graft): Promise<void> {
    const { environment, rng } = this.deps;
    return locks.request("lock", async ({ fencingToken, lost }) => {
      const holder = this.#holder;
      // `lost` also aborts at a release.
      if (holder !== null && (!holder.lost.aborted || holder.fencingToken >= fencingToken))
        environment.report("one owner", `the token ${fencingToken} came beside or after ${holder.fencingToken}`);
      this.#holder = { fencingToken, lost };
      await environment.sleep(rng.scaled(2, 1500));
    });
  }

  /** All clients call the same name at the same time, so one waits until the other has completed it. */
  async #runOnce(graft: Graft): Promise<void> {
    const { environment, rng } = this.deps;
    const round = Math.floor(environment.loop.nowMs / ONCE_EVERY_MS) + 1;
    const name = `once ${round}`;
    await environment.sleep(round * ONCE_EVERY_MS - environment.loop.nowMs);
    await graft.once(name, async () => {
      if (this.#completed.has(name)) environment.report("once", `${name} runs although it is complete`);
      await environment.sleep(rng.scaled(1, 500));
    });
    this.#completed.add(name);
  }
}
