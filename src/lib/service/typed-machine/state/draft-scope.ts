/** Makes the drafts (`draft.ts`) of one command, and decides how long they may be used. */
import { ArrayDraft } from "./array-draft.ts";
import type { AnyDraft, Scope } from "./draft.ts";
import { type CanonicalObject, isJsonArray, type Json } from "./json.ts";
import { ObjectDraft } from "./object-draft.ts";

/** Every function of Immer reads this key of the value that it is given. */
const IMMER_KEY = Symbol.for("immer-state");

const revoked = (): Error => new TypeError("this part of the state was revoked when its command ended");

export class DraftScope implements Scope {
  wasReadByImmer = false;
  #allows: "writes" | "reads" | "nothing" = "writes";

  /** `base` must be an array or an object. */
  draftOf(base: Json, parent: AnyDraft | null = null, slot: string | number = ""): object {
    if (isJsonArray(base)) return new ArrayDraft(base, this, parent, slot).proxy;
    return new ObjectDraft(base as CanonicalObject, this, parent, slot).proxy;
  }

  /** The diff runs the getters of the handler's own objects, which must not change what it has passed already. */
  endWrites(): void {
    this.#allows = "reads";
  }

  end(): void {
    this.#allows = "nothing";
  }

  checkRead(key?: string | symbol): void {
    if (this.#allows === "nothing") throw revoked();
    if (key === IMMER_KEY) this.wasReadByImmer = true;
  }

  checkWrite(): void {
    if (this.#allows !== "writes") throw revoked();
  }
}
