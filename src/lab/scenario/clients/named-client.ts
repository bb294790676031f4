/** One named client of a scenario. It performs the calls of its lines, and remembers what it has been told. */

import { persist } from "../../../lib/client/calls/store-access.ts";
import type { WatchBatch } from "../../../lib/client/watch/watch.ts";
import { GraftError, isGraftError } from "../../../lib/errors.ts";
import { abortablePause, onAbort } from "../../../lib/platform/signals.ts";
import { outcomeOfError } from "../../workload/client-call.ts";
import type { ClaimWork, HeldClaim, KeyValue, RecordedClient } from "../../workload/clients/recorded-client.ts";
import { DONE, refusedAnswer, type ScenarioAnswer, UnsupportedAction } from "../backend.ts";
import type { ClientCall, ExpectedChange } from "../language/client-syntax.ts";
import { answerOf } from "../node-call.ts";

export const NAMED_CALL_TIMEOUT_MS = 9_000;
const RELEASE_POLL_MS = 50;

/** A request for a lock, or a campaign. */
interface ClaimRequest {
  readonly giveUp: AbortController;
  /** Resolves when the request is over and its claim is released. */
  readonly over: Promise<unknown>;
}

interface LatestClaim {
  readonly held: HeldClaim;
  state: "held" | "released" | "lost";
}

export interface ClientView {
  readonly name: string;
  readonly holds: readonly string[];
  readonly lost: readonly string[];
}

export class NamedClient {
  readonly recorded: RecordedClient;
  readonly #onBug: (error: unknown) => void;
  readonly #requests = new Map<string, ClaimRequest>();
  /** The release of the latest request for each claim, if the client has given it up. */
  readonly #releases = new Map<string, Promise<void>>();
  readonly #claims = new Map<string, LatestClaim>();
  readonly #watched = new Map<string, string>();
  /** The prefixes whose present state a watch has delivered. */
  readonly #prefixes = new Set<string>();
  readonly #seen = new Set<string>();
  readonly #killed = new AbortController();

  /** `onBug` receives an exception that is not a GraftError. */
  constructor(recorded: RecordedClient, onBug: (error: unknown) => void) {
    this.recorded = recorded;
    this.#onBug = onBug;
  }

  get view(): ClientView {
    const claims = [...this.#claims.keys()];
    const holds = claims.filter((one) => this.holds(one));
    const lost = claims.filter((one) => this.hasLost(one));
    return { name: this.recorded.name, holds, lost };
  }

  holds(claim: string): boolean {
    return !this.#killed.signal.aborted && this.#claims.get(claim)?.state === "held";
  }

  hasLost(claim: string): boolean {
    return this.#claims.get(claim)?.state === "lost";
  }

  saw(key: string, change: ExpectedChange): boolean {
    return this.#seen.has(seenKey(key, change));
  }

  /** A client knows nothing of a key that it does not watch, not even that the key is absent. */
  sees({ key, value }: KeyValue): boolean {
    const isWatched = [...this.#prefixes].some((prefix) => key.startsWith(prefix));
    return isWatched && (this.#watched.get(key) ?? null) === value;
  }

  kill(): Promise<void> {
    this.#killed.abort(new GraftError("CLIENT_CLOSED", `${this.recorded.name} has crashed`));
    return this.recorded.kill();
  }

  /**
   * Never rejects. The call is made as soon as the process runs.
   * @throws UnsupportedAction if the call makes no sense in the client's state
   */
  call(call: ClientCall): Promise<ScenarioAnswer> {
    this.#check(call);
    return new Promise((answer) => {
      const failed = (error: unknown): void => answer(answerOf(outcomeOfError(error, this.#onBug)));
      this.recorded.process.input(() => void this.#perform(call, answer).catch(failed));
    });
  }

  #check(call: ClientCall): void {
    const { name, hasEnded } = this.recorded;
    if (hasEnded) throw new UnsupportedAction(`${name} has ended`);
    if ((call.type === "lock" || call.type === "campaign") && this.#requests.has(call.claim))
      throw new UnsupportedAction(`${name} already holds or waits for ${call.claim}`);
    if ("under" in call && call.under !== null && !this.#claims.has(call.under))
      throw new UnsupportedAction(`${name} has never held ${call.under}`);
  }

  /** A lock, a campaign and a watch go on after their answer. Only the first answer counts. */
  async #perform(call: ClientCall, answer: (answer: ScenarioAnswer) => void): Promise<void> {
    const { recorded } = this;
    switch (call.type) {
      case "lock":
        return this.#claim(call.claim, answer, async (signal, work) => {
          const { claim, limit, ifAvailable } = call;
          if (!(await recorded.lock(claim, { limit, ifAvailable, signal }, work))) answer(refusedAnswer("BUSY"));
        });
      case "campaign":
        return this.#claim(call.claim, answer, (signal, work) => recorded.campaign(call.claim, signal, work));
      case "giveUp":
        await this.#giveUp(call.claim);
        return answer(DONE);
      case "put": {
        const options = call.ttlMs === null ? { ephemeral: call.isEphemeral } : { ttlMs: call.ttlMs };
        await recorded.put(call.key, call.value, options, this.#heldClaim(call.under));
        return answer(DONE);
      }
      case "transact": {
        const isDone = await recorded.transact(call.writes, call.expected, this.#heldClaim(call.under));
        return answer(isDone ? DONE : refusedAnswer("CONFLICT"));
      }
      case "watch":
        return recorded.watch(call.prefix, (batch) => {
          this.#apply(call.prefix, batch);
          answer(DONE);
        });
    }
  }

  /** Holds each grant of `name` until the client gives it up, loses it or closes. */
  async #claim(
    name: string,
    answer: (answer: ScenarioAnswer) => void,
    request: (signal: AbortSignal, work: ClaimWork) => Promise<void>,
  ): Promise<void> {
    this.#releases.delete(name);
    const giveUp = new AbortController();
    const work: ClaimWork = async (held) => {
      const latest: LatestClaim = { held, state: "held" };
      this.#claims.set(name, latest);
      answer(DONE);
      await new Promise((resolve) => onAbort(AbortSignal.any([held.grant.signal, giveUp.signal]), resolve));
      latest.state = held.grant.lost.aborted ? "lost" : "released";
    };
    const requested = request(giveUp.signal, work).finally(() => this.#requests.delete(name));
    this.#requests.set(name, { giveUp, over: requested.catch(() => undefined) });
    await requested.catch((error: unknown) => {
      if (isGraftError(error) || error !== giveUp.signal.reason) throw error;
    });
    answer(refusedAnswer("ABORTED"));
  }

  /** Resolves once the claim is released. A repeated call waits for the same release. */
  async #giveUp(name: string): Promise<void> {
    const request = this.#requests.get(name);
    if (request?.giveUp.signal.aborted === false) this.#releases.set(name, this.#release(name, request));
    await this.#releases.get(name);
  }

  /**
   * A release never rejects. If the cluster does not answer, it resolves when its call times out, and goes on in the
   * background. Only its duration shows that. The cluster is then asked until it no longer lists the claim, or until
   * the client requests the claim again.
   */
  async #release(name: string, { giveUp, over }: ClaimRequest): Promise<void> {
    const { clock } = this.recorded.process;
    const { signal } = this.#killed;
    const deadlineMs = clock.nowMs() + NAMED_CALL_TIMEOUT_MS;
    giveUp.abort();
    await over;
    if (clock.nowMs() < deadlineMs) return;
    while (!this.#requests.has(name) && (await persist(() => this.#isListedAsHolder(name), clock, signal)))
      await abortablePause(clock, RELEASE_POLL_MS, signal);
  }

  async #isListedAsHolder(claim: string): Promise<boolean> {
    const { graft, name } = this.recorded;
    const queues = await Promise.all([graft.locks.queues("lock", claim), graft.locks.queues("election", claim)]);
    return queues.flat().some((queue) => queue.name === claim && queue.holders.some(({ client }) => client === name));
  }

  #heldClaim(name: string | null): HeldClaim | null {
    return name === null ? null : (this.#claims.get(name)?.held ?? null);
  }

  #apply(prefix: string, batch: WatchBatch): void {
    const watched = this.#watched;
    if (batch.type === "reset") {
      this.#prefixes.add(prefix);
      for (const key of watched.keys()) if (key.startsWith(prefix)) watched.delete(key);
      for (const entry of batch.entries) watched.set(entry.key, entry.string());
      return;
    }
    for (const change of batch.changes) {
      const { key } = change;
      if (change.type === "put") {
        watched.set(key, change.string());
        this.#seen.add(seenKey(key, { type: "put", value: change.string() }));
      } else {
        watched.delete(key);
        this.#seen.add(seenKey(key, { type: change.cause === "expired" ? "expired" : "deleted" }));
      }
    }
  }
}

const seenKey = (key: string, change: ExpectedChange): string =>
  JSON.stringify([key, change.type, change.type === "put" ? change.value : null]);
