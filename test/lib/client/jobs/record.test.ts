/** A schedule's keys are written one by one if the limit `transactionOperations` does not allow one transaction. */
import { expect, test } from "vitest";
import { ScheduleRecord } from "../../../../src/lib/client/jobs/schedules/record.ts";
import { GraftError } from "../../../../src/lib/errors.ts";
import { limitExceeded } from "../../../../src/lib/limit-errors.ts";

test.each([
  [0, "NO_LEADER"],
  [1, "UNCERTAIN"],
])(
  "the removal of a schedule that loses the leader after deleting %i of its keys fails with %s",
  async (count, code) => {
    let deleted = 0;
    const kv = {
      async transact({ write }) {
        if (write.length > 1) throw limitExceeded("transactionOperations", write.length, 1);
        if (deleted === count) throw new GraftError("NO_LEADER", "nobody leads the cluster");
        deleted += 1;
        return { done: true, revision: deleted };
      },
    };
    const record = new ScheduleRecord("job", { kv, context: { reader: { get: async () => null } } });
    record.readHistory = async () => new Map();
    await expect(record.remove()).rejects.toMatchObject({ code });
    expect(deleted).toBe(count);
  },
);
