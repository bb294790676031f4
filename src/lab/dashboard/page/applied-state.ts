/** Shows the keys of a node's state machine, which a replay puts beside the node's log. */
import { byName } from "../history.ts";
import type { ShownKeys } from "../replay/format.ts";
import { html } from "./dom.ts";
import { t } from "./text.ts";

/** More lines would make a log's row higher, so that fewer logs could be seen at once. */
const COLUMN_LINES = 2;
/** A narrow column has room for three ASCII characters of a key and its value, as in `x = 10`. */
const NARROW_TEXT = /^[ -~]{0,3}$/;

export const fitsNarrowColumn = ({ count, newest }: ShownKeys): boolean =>
  count <= COLUMN_LINES && newest.every(({ key, value }) => NARROW_TEXT.test(key + value));

/** Keeps the keys that fit into the column. If some are left out, the last line is needed for their number. */
export const cutToColumn = (keys: ShownKeys): ShownKeys =>
  keys.count <= COLUMN_LINES ? keys : { ...keys, newest: keys.newest.slice(0, COLUMN_LINES - 1) };

/** `keys` is null for a node that is down, because a state machine lives in memory. */
export function appliedStateElement(keys: ShownKeys | null): HTMLElement {
  if (keys === null) return html("ul", { class: "state", title: t("logs.state.down") }, html("li", {}, "–"));
  const { count, newest } = keys;
  const more = count - newest.length;
  return html(
    "ul",
    { class: "state" },
    count === 0 && html("li", {}, t("logs.state.empty")),
    // A key or a value in a right-to-left script must not change places with its neighbour.
    ...newest
      .toSorted((a, b) => byName(a.key, b.key))
      .map(({ key, value }) =>
        html("li", { class: "key", title: `${key} = ${value}` }, html("bdi", {}, key), " = ", html("bdi", {}, value)),
      ),
    more > 0 && html("li", {}, t("logs.state.more", { count: more })),
  );
}
