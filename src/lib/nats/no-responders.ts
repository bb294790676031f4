/** Asks the NATS server whether anybody subscribes to a subject. */
import type { NatsLink } from "./link.ts";

const ignore = (): void => undefined;

/**
 * Publishes `bytes`, and resolves to true if the server reports that nobody received them. The server sends that 503
 * before it answers the ping that follows the request. A missing 503 proves nothing.
 */
export async function hasNoResponders(link: NatsLink, subject: string, bytes: Uint8Array): Promise<boolean> {
  const inbox = link.newInbox();
  let gotNoResponders = false;
  const answers = link.subscribe(
    inbox,
    ({ isNoResponders }) => {
      gotNoResponders ||= isNoResponders;
    },
    ignore,
  );
  link.publish(subject, bytes, inbox);
  await (link.taken?.() ?? link.flush()).catch(ignore);
  answers.drain();
  return gotNoResponders;
}
