/**
 * The adapter for clusters of older versions and lower feature levels. The client's features are written for the
 * current protocol, and call this class wherever an old cluster needs another request or gives another answer.
 *
 * A session, which `connectKv` and `connectClient` use without those features, has its part of the adapter
 * in `session-fallback.ts`.
 */
import type { Consistency } from "../../raft/ports/client-listener.ts";
import { encodeQuery } from "../../store/keys/format.ts";
import { hasCode, type Result } from "../calls/store-access.ts";
import { checkedKey } from "../kv/kv-arguments.ts";
import type { KvClient, ListPage } from "../kv/kv-client.ts";
import { type EntryWithTtl, entryOf } from "../kv/kv-entry.ts";
import type { ProposalClient, StoreQueryOptions } from "../session/session-client.ts";
import type { SharedReadDeps } from "../watch/shared-read.ts";
import { type ClaimCommand, ClaimCommands, type ClaimRequest } from "./claim-commands.ts";
import { ClaimWaits } from "./claim-waits.ts";
import { extendedCall } from "./refusals.ts";
import { WatchReads } from "./watch-reads.ts";

interface AdapterDeps extends SharedReadDeps {
  readonly client: ProposalClient;
  readonly reader: Pick<KvClient, "get" | "list">;
}

/** A read that every release understands. */
const PROBE = encodeQuery({ type: "get", key: checkedKey("-") });

export class VersionAdapter {
  readonly watches: WatchReads;
  readonly claimWaits: ClaimWaits;
  readonly extendedCall = extendedCall;
  readonly #deps: AdapterDeps;
  readonly #claims: ClaimCommands;

  constructor(deps: AdapterDeps) {
    this.watches = new WatchReads(deps);
    this.claimWaits = new ClaimWaits(deps.store, deps.clock);
    this.#deps = deps;
    this.#claims = new ClaimCommands(deps.clock);
  }

  requestClaim(request: ClaimRequest, send: (command: ClaimCommand) => Promise<Result>): Promise<Result> {
    return this.#claims.request(request, send);
  }

  async getWithTtl(key: string, consistency: Consistency): Promise<EntryWithTtl | null> {
    try {
      const { entry } = await this.#deps.store.query({ get: { key } }, { consistency });
      return (
        entry &&
        Object.assign(entryOf(key, entry.revision, entry.value), { ttlMs: entry.ttlMs, ephemeral: entry.ephemeral })
      );
    } catch (error) {
      if (!hasCode(error, "FEATURE_NOT_ENABLED")) throw error;
      return await this.#deps.reader.get(key, consistency);
    }
  }

  async listWithTtl(prefix: string, after: string, consistency: Consistency): Promise<ListPage<EntryWithTtl>> {
    const { store, reader } = this.#deps;
    try {
      const page = store.query({ listKeys: { prefix, after } }, { consistency });
      const { keys, revision } = await extendedCall("kv.list", page);
      if (keys?.hasLifetimes)
        return { items: keys.entries, next: keys.more ? (keys.entries.at(-1)?.key ?? null) : null, revision };
    } catch (error) {
      if (!hasCode(error, "FEATURE_NOT_ENABLED")) throw error;
    }
    return await reader.list({ prefix, after, consistency });
  }

  /**
   * Resolves when a leader has answered. Returns false if the leader has no store, and has
   * therefore not asked a majority.
   */
  async reachLeader(options: StoreQueryOptions): Promise<boolean> {
    try {
      await this.#deps.client.queryStore(PROBE, options);
      return true;
    } catch (error) {
      if (!hasCode(error, "FEATURE_NOT_ENABLED")) throw error;
      return false;
    }
  }

  async reachMajority(signal: AbortSignal): Promise<void> {
    if (await this.reachLeader({ signal })) return;
    // Below feature level 2, only the cluster's own state machine can be read. It sees a query after
    // a majority has answered.
    await this.#deps.client.query(PROBE, "linearizable", { signal }).catch((refusal: unknown) => {
      if (!hasCode(refusal, "INVALID_REQUEST")) throw refusal;
    });
  }
}
