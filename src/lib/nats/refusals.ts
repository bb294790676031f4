/**
 * Learns of the NATS server's refusals before a change is sent.
 *
 * NATS reports a refusal later, and names only the subject. A refused inbox does not stop the request, and a refused
 * publication may be another one than the caller's. So a refusal proves that a change was not executed only if it
 * arrives before the change is sent (docs/internals/architecture.md, rule 10).
 */
import { natsRefused, natsUnreachable } from "./errors.ts";
import type { NatsLink } from "./link.ts";

interface Check {
  readonly subject: string;
  refusal?: string;
}

const EMPTY = new Uint8Array();

/**
 * Resolves to true when the link has reported the refusals of everything that it has sent so far. If the connection
 * ends first, it resolves to false or never settles.
 */
export const awaitRefusals = (link: NatsLink): Promise<boolean> =>
  (link.taken?.() ?? link.flush()).then(
    () => true,
    () => false,
  );

/**
 * Makes the server refuse `subject` now if it is forbidden, and resolves like `awaitRefusals`. The message has no reply
 * subject, so the nodes ignore it.
 */
export async function trySubject(link: NatsLink, subject: string): Promise<boolean> {
  return link.publish(subject, EMPTY) && (await awaitRefusals(link));
}

/**
 * Returns a function that works like `trySubject`, for a caller that does not watch the link's refusals itself. It
 * rejects with NATS_REFUSED if the subject is forbidden, and with NATS_UNREACHABLE if the connection is down.
 */
export function subjectChecker(link: NatsLink): (subject: string) => Promise<void> {
  const checks = new Set<Check>();
  link.watch({
    onPublicationRefused(subject, reason) {
      for (const check of checks) if (check.subject === subject) check.refusal = reason;
    },
  });
  return async (subject) => {
    const check: Check = { subject };
    checks.add(check);
    const isComplete = await trySubject(link, subject);
    checks.delete(check);
    if (check.refusal !== undefined) throw natsRefused(link, "a request", check.refusal);
    if (!isComplete) throw natsUnreachable(link.servers);
  };
}
