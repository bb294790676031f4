/**
 * Compares the digests that nodes publish for blocks of applied entries. All nodes must publish the same digest for a
 * block. The sentinel cannot know which digest is right, so it compares the later ones with the first.
 */
import type { Member } from "../../../lib/raft/core/types.ts";
import type { AppliedBlock } from "../../../lib/service/ports/applied.ts";
import { forgetOldest, memberNameOf } from "./elections.ts";
import type { ViolationLog } from "./invariants.ts";

const BLOCKS_KEPT = 4096;

export class AppliedEntries {
  readonly #violations: ViolationLog;
  readonly #blocks = new Map<string, { readonly digest: string; readonly by: Member }>();
  #compared = 0;

  constructor(violations: ViolationLog) {
    this.#violations = violations;
  }

  /** The number of comparisons between two nodes' digests. */
  get compared(): number {
    return this.#compared;
  }

  handle(member: Member, { from, to, digest }: AppliedBlock): void {
    const key = `${from}-${to}`;
    const known = this.#blocks.get(key);
    if (known === undefined) return this.#keep(key, digest, member);
    this.#compared += 1;
    if (known.digest !== digest)
      this.#violations.report(
        "appliedEntries",
        `${key} ${member.id}`,
        `${memberNameOf(member)} has applied other entries from ${from} to ${to} than ${memberNameOf(known.by)}`,
      );
  }

  #keep(key: string, digest: string, by: Member): void {
    this.#blocks.set(key, { digest, by });
    forgetOldest(this.#blocks, BLOCKS_KEPT);
  }
}
