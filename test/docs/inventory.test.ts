/** The handlers of `examples/inventory-machine.ts`, and their copies in the guide. */
import { afterEach, expect, test, vi } from "vitest";
import definition, { RESERVATION_MS } from "../../examples/inventory-machine.ts";
import { local } from "../lib/service/typed-machine/local-machine.ts";
import { read } from "./pages.ts";

afterEach(() => vi.restoreAllMocks());

async function shopWith(counts: number[]) {
  const shop = local(definition);
  await shop.commands.load(counts.map((count, n) => ({ sku: `sku-${n}`, name: "", count })));
  const lowSkus = async () => (await shop.queries.lowStock("")).rows.map(({ sku }) => sku);
  return { ...shop, lowSkus };
}

test("a reservation that nobody buys returns its items when its time is up, and the index follows", async () => {
  const now = vi.spyOn(Date, "now").mockReturnValue(0);
  const { commands, queries, lowSkus } = await shopWith([10, 10]);
  const [bought, left] = await Promise.all(["sku-0", "sku-1"].map((sku) => commands.reserve({ sku, count: 6 })));
  expect([await commands.buy(bought.id), await lowSkus()]).toEqual([true, ["sku-0", "sku-1"]]);
  now.mockReturnValue(RESERVATION_MS - 100);
  expect([await commands.expire(), await queries.left("sku-1")]).toEqual([100, 4]);
  now.mockReturnValue(RESERVATION_MS);
  expect([await commands.expire(), await queries.left("sku-1"), await lowSkus()]).toEqual([null, 10, ["sku-0"]]);
  expect(await commands.buy(left.id)).toBe(false);
});

test("a refusal says what is left, and a second load changes no item", async () => {
  const { commands } = await shopWith([3]);
  await commands.load([{ sku: "sku-0", name: "", count: 100 }]);
  expect(await commands.reserve({ sku: "sku-0", count: 4 })).toEqual({ reserved: false, left: 3 });
});

test.each(["docs/state-machines.md", "docs/zh/state-machines.md"])("%s shows the example's functions", (page) => {
  const source = read("examples/inventory-machine.ts") + read("examples/inventory.ts").replace(/^ *\/\/.*\n/gm, "");
  const functions = source.match(/^(async )?function (?!buy).*?^}$/gms);
  expect(functions).toHaveLength(6);
  expect(functions.filter((text) => !read(page).includes(text))).toEqual([]);
});
