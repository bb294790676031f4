/** The inventory of a shop, with reservations that expire. `inventory.ts` fills it with 100,000 items and uses it. */
import { defineMachine } from "graft-ts";

/** How long a reservation lasts. A real shop would allow minutes. */
export const RESERVATION_MS = 3000;

const LOW_STOCK = 5;
const PAGE_ROWS = 500;
const EXPIRED_AT_ONCE = 1000;

interface Amount {
  sku: string;
  count: number;
}

interface State {
  items: Record<string, { name: string; left: number }>;
  /** An index: the items that are low in stock. */
  low: Record<string, true>;
  reservations: Record<string, Amount>;
  /** All reservations last equally long, so this queue is in the order of their ends. */
  ends: { id: string; atMs: number }[];
}

/** Every change of a stock goes through here, which keeps the index right. */
function changeStock({ items, low }: State, sku: string, change: number): void {
  const item = items[sku];
  if (item === undefined) throw new Error(`there is no item ${sku}`);
  item.left += change;
  if (item.left <= LOW_STOCK) low[sku] = true;
  else delete low[sku];
}

/** Skips the items that exist, so a load that was interrupted can simply start again. */
function load(state: State, batch: { sku: string; name: string; count: number }[]) {
  for (const { sku, name, count } of batch) {
    if (sku in state.items) continue;
    state.items[sku] = { name, left: 0 };
    changeStock(state, sku, count);
  }
}

function reserve(state: State, { sku, count }: Amount) {
  if (!Number.isInteger(count) || count < 1) throw new Error("count must be a whole number above 0");
  const left = state.items[sku]?.left ?? 0;
  if (left < count) return { reserved: false, left } as const;
  const id = crypto.randomUUID();
  changeStock(state, sku, -count);
  state.reservations[id] = { sku, count };
  state.ends.push({ id, atMs: Date.now() + RESERVATION_MS });
  return { reserved: true, id } as const;
}

/** Sells what was reserved. Returns false if the reservation has ended. */
function buy(state: State, id: string) {
  const isReserved = id in state.reservations;
  delete state.reservations[id];
  return isReserved;
}

/** Ends the reservations whose time is up. Returns the ms that the next one has left, or null if there is none. */
function expire(state: State) {
  const nowMs = Date.now();
  for (let ended = 0; ended < EXPIRED_AT_ONCE; ended += 1) {
    const next = state.ends[0];
    if (next === undefined) return null;
    if (next.atMs > nowMs) return next.atMs - nowMs;
    state.ends.shift();
    const reservation = state.reservations[next.id];
    if (reservation !== undefined) changeStock(state, reservation.sku, reservation.count);
    delete state.reservations[next.id];
  }
  return 0;
}

/** Returns the items that are low in stock, from the one after `after` on. */
function lowStock(state: State, after: string) {
  const skus = Object.keys(state.low).filter((sku) => sku > after);
  const page = skus.sort().slice(0, PAGE_ROWS);
  const rows = page.map((sku) => ({ sku, ...state.items[sku] }));
  return { rows, next: skus.length > page.length ? (page.at(-1) ?? null) : null };
}

export default defineMachine({
  initial: (): State => ({ items: {}, low: {}, reservations: {}, ends: [] }),
  commands: { load, reserve, buy, expire },
  queries: { lowStock, left: (state, sku: string) => state.items[sku]?.left ?? 0 },
});
