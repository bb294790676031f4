/** Shows the keys of a node's state machine, which a replay puts beside the node's log. */
import type { ShownKeys } from "../replay/format.ts";
import { html } from "./dom.ts";
import { t } from "./text.ts";

/** A narrow column has room for two lines such as `x = 10`. */
const COLUMN_KEYS_MAX = 2;
const COLUMN_CHARACTERS_MAX = 3;

export const fitsColumn = ({ count, newest }: ShownKeys): boolean =>
  count <= COLUMN_KEYS_MAX && newest.every(({ key, value }) => key.length + value.length <= COLUMN_CHARACTERS_MAX);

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
    ...newest.map(({ key, value }) =>
      html("li", { class: "key" }, html("bdi", {}, key), " = ", html("bdi", {}, value)),
    ),
    more > 0 && html("li", {}, t("logs.state.more", { count: more })),
  );
}
