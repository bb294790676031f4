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
  consistency: "linearizable",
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
  return {
    prefix: "",
    withValues: true,
    consistency: "stale",
    watch,
    page: async () => ({ items, next: "a", revision: ++revision }),
  };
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

const entry = (key: string, revision: number) => ({ key, revision, value: VALUE });
const put = (key: string, revision: number) => ({ ...entry(key, revision), kind: ChangeKind.PUT, position: 0 });
const EMPTY = { reset: false, cursor: CURSOR, changes: [], entries: [], moreEntries: false, moreChanges: false };

/**
 * Makes a stale list whose watch lists "a" and then falls behind. The last plain page has "b", at revision 20 on the
 * leader and at 3 elsewhere. `later` are the further answers of the watch.
 */
async function listThatFallsBehind(...later) {
  const answers = [
    { reset: true, entries: [entry("a", 1)], moreEntries: true, revision: 10 },
    { changes: [put("a", 11)], moreEntries: true, revision: 15 },
    ...later,
  ];
  const { items, revision } = await wholeList({
    prefix: "",
    withValues: true,
    consistency: "stale",
    watch: async () => ({ ...EMPTY, ...(answers.shift() ?? expect.unreachable()) }),
    async page(after, consistency) {
      if (after === "") return { items: [entry("a", 1)], next: "a", revision: 2 };
      if (consistency === "stale") return { items: [entry("b", 3)], next: null, revision: 3 };
      return { items: [entry("b", 9)], next: null, revision: 20 };
    },
  });
  return [items.map((item) => `${item.key}@${item.revision}`).join(" "), revision];
}

test("a list that has fallen behind reads its last page from the leader, and takes only the changes up to it", async () => {
  const first = { changes: [put("a", 12)], moreChanges: true, revision: 30 };
  const second = { changes: [put("a", 20), put("b", 21)], moreChanges: true, revision: 40 };
  expect(await listThatFallsBehind(first, second)).toEqual(["a@20 b@9", 20]);
});

test("a list starts over if the leader has lost the changes up to its last page", async () => {
  const reset = { reset: true, entries: [entry("c", 25)], revision: 30 };
  expect(await listThatFallsBehind(reset)).toEqual(["c@25", 30]);
});
