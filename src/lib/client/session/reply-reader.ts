/** Reads what arrives in a requester's inbox, and settles or resends the requests that it concerns. */
import type { LinkFrame } from "../../nats/link.ts";
import { answersFrom } from "../../wire/client-batches.ts";
import type { ClusterPin } from "./cluster-pin.ts";
import type { ReplyRoute } from "./reply-route.ts";
import type { RequestRouter } from "./request-router.ts";
import type { SentMessage, SentMessages } from "./sent-messages.ts";
import type { RequestOutcome } from "./transport.ts";

type Answer = Extract<RequestOutcome, { kind: "reply" }>;

export interface ReplyReaderDeps {
  readonly sent: SentMessages;
  readonly router: RequestRouter;
  readonly pin: ClusterPin;
  readonly route: ReplyRoute;
  /** Recognises a valid answer. Other replies are ignored, and the request keeps waiting. */
  readonly isAnswer: (bytes: Uint8Array) => boolean;
}

export function readReply(deps: ReplyReaderDeps, { subject, bytes, isNoResponders }: LinkFrame): void {
  const { sent, router, pin, route, isAnswer } = deps;
  const message = sent.repliedToOn(subject);
  if (message === undefined) {
    if (pin.isFromOwnCluster(bytes, router.listener)) route.receivedLate(bytes);
    return;
  }
  if (isNoResponders && message.to !== null) return router.resendUndelivered(message);
  if (isNoResponders) return sent.settle(message, { kind: "noResponders" });
  if (router.isDiscovery(message)) {
    if (pin.isFromOwnCluster(bytes, router.listener)) sent.settle(message, { kind: "reply", bytes });
    return;
  }
  const answers = message.all.length === 1 ? null : answersFrom(bytes);
  if (answers === null && !isAnswer(bytes)) return;
  if (!admitReply(deps, message, bytes)) return;
  if (answers === null) return deliverToAll(deps, message, { kind: "reply", bytes });
  for (const { position, response } of answers) deliver(deps, message, position, { kind: "reply", bytes: response });
}

/** Returns true if the client's own cluster has sent the reply. Otherwise it resends the message, or fails it. */
function admitReply({ sent, router, pin, route }: ReplyReaderDeps, message: SentMessage, bytes: Uint8Array): boolean {
  const effect = pin.replied(bytes, message.resends);
  if (effect?.type === "resend") {
    router.resendRefused(message);
    return false;
  }
  if (effect?.type === "fail") {
    router.forget(message.to);
    sent.settle(message, { kind: "otherCluster", error: effect.error });
    return false;
  }
  route.answered();
  if (effect?.type === "findLeader" && router.listener === null) router.discover();
  return true;
}

/** An answer that is not a batch applies to all requests of the message. */
function deliverToAll(deps: ReplyReaderDeps, message: SentMessage, answer: Answer): void {
  for (let position = 0; position < message.all.length; position += 1) deliver(deps, message, position, answer);
}

/** Settles the request at `position`, unless the answer is a push. */
function deliver({ sent, route }: ReplyReaderDeps, message: SentMessage, position: number, answer: Answer): void {
  if (route.carriesMany && message.all[position]?.takePush?.(answer.bytes)) return;
  sent.settleOne(message, position, answer);
}
