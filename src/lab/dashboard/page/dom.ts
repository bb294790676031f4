/** Builds and updates elements. Strings always become text nodes or attribute values, never markup. */
import type { PlainPageKey } from "../../../i18n/page-messages.ts";
import { language, t } from "./text.ts";

/** An attribute that is null or false is left out. */
type Attributes = Readonly<Record<string, string | number | boolean | null>>;
export type Child = Node | string | null | false;

const present = (children: readonly Child[]) => children.filter((child) => child !== null && child !== false);

/** Sets only the attributes that differ, so that an unchanged element is not painted again. */
export function set<Target extends Element>(element: Target, attributes: Attributes): Target {
  for (const [name, value] of Object.entries(attributes)) {
    const text = value === null || value === false ? null : value === true ? "" : String(value);
    if (element.getAttribute(name) === text) continue;
    if (text === null) element.removeAttribute(name);
    else element.setAttribute(name, text);
  }
  return element;
}

export function setText(element: Element, text: string): void {
  if (element.textContent !== text) element.textContent = text;
}

export function html<Tag extends keyof HTMLElementTagNameMap>(
  tag: Tag,
  attributes: Attributes = {},
  ...children: Child[]
) {
  const element = set(document.createElement(tag), attributes);
  element.append(...present(children));
  return element;
}

export function svg<Tag extends keyof SVGElementTagNameMap>(
  tag: Tag,
  attributes: Attributes = {},
  ...children: Child[]
) {
  const element = set(document.createElementNS("http://www.w3.org/2000/svg", tag), attributes);
  element.append(...present(children));
  return element;
}

export function button(attributes: Attributes, onClick: () => void, ...children: Child[]): HTMLButtonElement {
  const element = html("button", { type: "button", ...attributes }, ...children);
  element.addEventListener("click", onClick);
  return element;
}

/**
 * Ignores the second click of a double click on the buttons in `element`. It would repeat what they do to the cluster,
 * such as a crash of the leader, a write or a step of a story. With `countsEachTap`, quick taps of a finger all count,
 * because that is how a reader pages on a phone.
 */
export function countDoubleClickOnce<Target extends HTMLElement>(
  element: Target,
  { countsEachTap = false } = {},
): Target {
  const ignoreRepeat = (event: MouseEvent): void => {
    if (countsEachTap && event instanceof PointerEvent && event.pointerType === "touch") return;
    if (event.detail < 2 || !(event.target instanceof Element) || event.target.closest("button") === null) return;
    event.stopPropagation();
    event.preventDefault();
  };
  element.addEventListener("click", ignoreRepeat, { capture: true });
  return element;
}

/** Gives `panel` the attribute `data-more` while a part of `content` lies below its edge. Scrollbars may be hidden. */
export function markHiddenRest(panel: HTMLElement, content: Element): void {
  const update = (): void => {
    // A panel scrolls by whole pixels, so a fraction of one may stay hidden.
    const isCut = content.getBoundingClientRect().bottom - panel.getBoundingClientRect().bottom >= 1;
    panel.toggleAttribute("data-more", isCut);
  };
  const sizes = new ResizeObserver(update);
  sizes.observe(panel);
  sizes.observe(content);
  panel.addEventListener("scroll", update);
}

const ICONS = {
  play: "M5 3l8 5-8 5z",
  pause: "M4 3h3v10H4zM9 3h3v10H9z",
  previous: "M3 3h2v10H3zM13 3v10L6 8z",
  next: "M11 3h2v10h-2zM3 3l7 5-7 5z",
  left: "M10.5 2.5L12 4 8 8l4 4-1.5 1.5L5 8z",
  right: "M5.5 2.5L4 4l4 4-4 4 1.5 1.5L11 8z",
  bolt: "M9.5 1L3 9h4l-.5 6L13 7H9z",
  theme: "M8 1a7 7 0 100 14A7 7 0 008 1zm0 1.5v11a5.5 5.5 0 010-11z",
  logo: "M8 .5a3.3 3.3 0 100 6.6A3.3 3.3 0 008 .5zM3 9.5a2.7 2.7 0 100 5.4 2.7 2.7 0 000-5.4zm10 0a2.7 2.7 0 100 5.4 2.7 2.7 0 000-5.4z",
} as const;

export const icon = (name: keyof typeof ICONS): SVGSVGElement =>
  svg("svg", { class: "icon", viewBox: "0 0 16 16", "aria-hidden": "true" }, svg("path", { d: ICONS[name] }));

const shownKeys = new WeakMap<Element, string>();

/** Replaces the children of `element`, unless they were built from an equal `key` in the current language. */
export function rebuild(element: Element, key: unknown, build: () => readonly Child[]): void {
  const text = language + JSON.stringify(key);
  if (shownKeys.get(element) === text) return;
  shownKeys.set(element, text);
  element.replaceChildren(...present(build()));
}

/** Keeps one child of `parent` for each key, so that an update neither moves the focus nor swallows a click. */
export class KeyedChildren<Item extends { readonly element: Element }> {
  readonly #parent: Element;
  readonly #create: (key: string) => Item;
  readonly #items = new Map<string, Item>();

  constructor(parent: Element, create: (key: string) => Item) {
    this.#parent = parent;
    this.#create = create;
  }

  update<Value>(
    values: Iterable<readonly [key: string, value: Value]>,
    show: (item: Item, value: Value) => void,
  ): void {
    const unused = new Set(this.#items.keys());
    for (const [key, value] of values) {
      const item = this.#items.get(key) ?? this.#create(key);
      if (!this.#items.has(key)) this.#parent.append(item.element);
      this.#items.set(key, item);
      unused.delete(key);
      show(item, value);
    }
    for (const key of unused) {
      this.#items.get(key)?.element.remove();
      this.#items.delete(key);
    }
  }
}

const translations: (() => void)[] = [];

/** Calls `apply` now and after each change of the language. Only elements that last as long as the page use this. */
function translated(apply: () => void): void {
  translations.push(apply);
  apply();
}

export function label(key: PlainPageKey): Text {
  const node = document.createTextNode("");
  translated(() => {
    node.data = t(key);
  });
  return node;
}

/** Gives an element an accessible name, and repeats the name in the attribute `also`. */
export function named<Target extends Element>(
  element: Target,
  key: PlainPageKey,
  also?: "title" | "placeholder",
): Target {
  translated(() => set(element, { "aria-label": t(key), ...(also === undefined ? {} : { [also]: t(key) }) }));
  return element;
}

export function translateAgain(): void {
  for (const apply of translations) apply();
}

const TERM_COLOURS = 5;

/** Neighbouring terms get different colours. Term 0 is grey. */
export const termClass = (term: number): string => `term-${term === 0 ? 0 : 1 + ((term - 1) % TERM_COLOURS)}`;
