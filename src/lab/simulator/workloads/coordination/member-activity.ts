/** The activity that keeps an ephemeral key. */
import { type CreateActivity, recordedPut } from "../../../workload/activity.ts";
import type { SimulatedActivityDeps } from "./process.ts";

/** The client writes these keys again when it gets a new lease. */
export const MEMBER_PREFIX = "member/";

/** Puts an ephemeral key once, as for service discovery. It must be there in the end, whatever became of the lease. */
export const member: CreateActivity<SimulatedActivityDeps> = (deps) => {
  const { process } = deps;
  const put = { key: MEMBER_PREFIX + process.name, isEphemeral: true };
  let isListed = false;
  // Such a write takes a new lease by itself, while the client may be writing the first key again.
  process.writeStatus = () => {
    const status = { key: `${put.key}/status`, value: process.newId(), isEphemeral: true };
    void recordedPut(deps, status, () => process.graft.kv.put(status.key, status.value, { ephemeral: true }));
  };
  return {
    async step() {
      if (isListed) return true;
      const value = process.newId();
      const call = (): Promise<number> => process.graft.kv.put(put.key, value, { ephemeral: true });
      isListed = (await recordedPut(deps, { ...put, value }, call)) !== null;
      return isListed;
    },
    missing: (entries) => (entries.has(put.key) ? null : `the ephemeral key of ${process.name} is absent`),
  };
};
