/**
 * Recognises a campaign that repeats, so that it can be shown as one line.
 *
 * Nodes that cannot win, such as the minority of a partition, change their roles several times a second for as long as
 * the fault lasts. Each kind of change is shown when it first happens. The first repetition is announced, and later
 * ones are left out. Only the text for people is shortened: listeners and `--json` still get every event.
 */
import type { ClusterEvent } from "../events.ts";

type StateChange = Pick<Extract<ClusterEvent, { type: "stateChange" }>, "node" | "from" | "to" | "cause">;

/** `announce` means that a line about the repeating campaign replaces the line of the change. */
export type CampaignVerdict = "show" | "announce" | "hide";

interface Campaign {
  /** How often each kind of change has happened. */
  readonly counts: Map<string, number>;
  lastChangeAtMs: number;
  isAnnounced: boolean;
}

/** After this long without a change of role, a node's next campaign is a new one. */
const QUIET_MS = 10_000;

export class CampaignFilter {
  readonly #campaigns = new Map<string, Campaign>();

  verdictOn({ node, from, to, cause }: StateChange, atMs: number): CampaignVerdict {
    const campaign = this.#campaignOf(node, atMs);
    const kind = `${from} ${to} ${cause}`;
    const count = (campaign.counts.get(kind) ?? 0) + 1;
    campaign.counts.set(kind, count);
    campaign.lastChangeAtMs = atMs;
    // A split vote is normal, so the second round of a real election is shown too.
    if (count <= (from === "candidate" || to === "candidate" ? 2 : 1)) return "show";
    if (campaign.isAnnounced) return "hide";
    campaign.isAnnounced = true;
    return "announce";
  }

  /** Shows every change again. Call this when the situation has changed, for example when a leader has been elected. */
  reset(): void {
    this.#campaigns.clear();
  }

  #campaignOf(node: string, atMs: number): Campaign {
    const known = this.#campaigns.get(node);
    if (known !== undefined && atMs - known.lastChangeAtMs < QUIET_MS) return known;
    const campaign: Campaign = { counts: new Map(), lastChangeAtMs: atMs, isAnnounced: false };
    this.#campaigns.set(node, campaign);
    return campaign;
  }
}
