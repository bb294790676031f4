/** The changes of the built-in store that every node writes to its own log output, for the operator. */
import type { NamespaceLimits } from "./limits.ts";

export type StoreEvent = { readonly namespace: string } & (
  | { readonly type: "created"; readonly limits: NamespaceLimits }
  | { readonly type: "deleting"; readonly leases: number; readonly keys: number }
  | { readonly type: "deleted" }
  /** `from` and `to` hold only the limits that changed. */
  | {
      readonly type: "limits";
      readonly by: "client" | "operator";
      readonly from: Partial<NamespaceLimits>;
      readonly to: Partial<NamespaceLimits>;
    }
  | { readonly type: "evicted"; readonly client: string; readonly now: boolean }
);

export type EmitStoreEvent = (event: StoreEvent) => void;
