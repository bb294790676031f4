/** The limits of a whole list, on scripted pages. */
import { expect, test } from "vitest";
import { type ListSource, wholeList } from "../../../../src/lib/client/session/whole-list.ts";
import { ChangeKind } from "../../../../src/lib/wire/store-messages.ts";

const VALUE = new Uint8Array(100);
const CURSOR = { history: 1, position: 1, digest: 1 };

/** A store that does not change. */
const storeOf = (count: number): ListSource => ({
  prefix: "",
  withValues: true,
  watch: () => Promise.reject(new Error("The revision has not moved.")),
  async page(after) {
    const keyAt = (at: number) => String(Number(after) + at + 1).padStart(16, "0");
    const items = Array.from({ length: 1000 }, (_, at) => ({ key: keyAt(at), revision: 1, value: VALUE }));
    return { items, next: Number(after) + 1000 < count ? keyAt(999) : null, revision: 1 };
  },
});

/** A store whose revision moves with each page. */
function changingStore(watch: ListSource["watch"]): ListSource {
  let revision = 0;
  const items = [{ key: "a", revision: 1, value: VALUE }];
  return { prefix: "", withValues: true, watch, page: async () => ({ items, next: "a", revision: ++revision }) };
}

test("200,000 small entries are listed, and twice as many are refused although their bytes alone would fit", async () => {
  expect((await wholeList(storeOf(200_000))).items.length).toBe(200_000);
  await expect(wholeList(storeOf(400_000))).rejects.toMatchObject({ code: "TOO_LARGE" });
});

test("a value that is written again and again during a list counts only once", async () => {
  let pages = 0;
  const change = { kind: ChangeKind.PUT, key: "a", revision: 2, position: 0, value: new Uint8Array(1024 * 1024) };
  const page = { reset: false, cursor: CURSOR, changes: [change], entries: [], revision: 9 };
  const list = await wholeList(changingStore(async () => ({ ...page, moreEntries: ++pages < 70 })));
  expect([list.items.length, list.revision]).toEqual([1, 9]);
});

test.each([
  [
    "the leader has lost the changes",
    { reset: true, cursor: CURSOR, changes: [], entries: [], moreEntries: true, revision: 1 },
  ],
  ["no watch is served", null],
])("a list gives up after ten starts if %s each time", async (_, page) => {
  let calls = 0;
  const watch = async () => (++calls > 100 ? Promise.reject(new Error("The list goes on for ever.")) : page);
  await expect(wholeList(changingStore(watch))).rejects.toMatchObject({ code: "OVERLOADED" });
  expect(calls).toBe(10);
});
