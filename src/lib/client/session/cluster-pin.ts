/** Holds a client's choice of a cluster (`cluster-choice.ts`), and makes the roll calls that the choice asks for. */
import type { GraftError } from "../../errors.ts";
import type { Responder } from "../../wire/cluster-ids.ts";
import {
  type ChoiceEvent,
  type ClusterChoice,
  errorOfRefusal,
  isForeignCluster,
  newClusterChoice,
  type ReplyEffect,
  stepClusterChoice,
} from "./cluster-choice.ts";
import type { ClusterTiming } from "./cluster-timing.ts";

export interface ClusterPinOptions {
  readonly cluster: string;
  /** The id that the application has named. */
  readonly clusterId?: string | undefined;
  /** By default the cluster is taken to have the default timeouts. */
  readonly timing?: ClusterTiming | undefined;
  /** Resolves with true if no node of the cluster has answered, although the connection works. */
  readonly callRoll: (clusterId: string) => Promise<boolean>;
  /** Is called when the client has left the cluster `from`. */
  readonly onMoved?: ((from: string, to: string) => void) | undefined;
}

export class ClusterPin {
  readonly #options: ClusterPinOptions;
  readonly #choice: ClusterChoice;

  constructor(options: ClusterPinOptions) {
    this.#options = options;
    this.#choice = newClusterChoice(options.cluster, options.clusterId);
  }

  /** Null until a cluster has served the client. */
  get id(): string | null {
    return this.#choice.id;
  }

  /** True while another cluster receives a share of the messages. Resending those changes their order. */
  get isSubjectShared(): boolean {
    return this.#choice.sharedRepliesLeft > 0;
  }

  isForeign(clusterId: string): boolean {
    return isForeignCluster(this.#choice, clusterId);
  }

  /** Notes that a cluster has served the client, which pins it if it is the first. */
  servedBy(clusterId: string): void {
    this.step({ type: "served", clusterId });
  }

  /** Returns the error of a request that only `refuser` has answered, and starts to move the pin if it may move. */
  refusedBy(refuser: Responder): GraftError {
    this.step({ type: "refused", refuser });
    return errorOfRefusal(this.#choice, refuser);
  }

  /** Performs the effects of `event`, except what to do about a reply, which it returns. */
  step(event: ChoiceEvent): ReplyEffect | null {
    const { timing, callRoll, onMoved } = this.#options;
    let aboutReply: ReplyEffect | null = null;
    for (const effect of stepClusterChoice(this.#choice, event, timing?.electionTimeoutMaxMs ?? 0)) {
      if (effect.type === "callRoll")
        void callRoll(effect.clusterId).then((isUnanswered) => this.step({ type: "rollCallEnded", isUnanswered }));
      else if (effect.type === "moved") onMoved?.(effect.from, effect.to);
      else aboutReply = effect;
    }
    return aboutReply;
  }
}
