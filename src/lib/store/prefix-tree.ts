/**
 * A set of strings, stored as a radix tree. It finds all its strings that are prefixes of a key in one pass over that
 * key, however large the set is.
 */

interface Branch {
  /** The characters between the parent and this branch. */
  label: string;
  /**
   * The string of the set that ends here, or null. If it is null, a branch other than the root has at least two
   * children.
   */
  text: string | null;
  /** The children, by the first character of their labels. */
  readonly children: Map<string, Branch>;
}

const branchOf = (label: string): Branch => ({ label, text: null, children: new Map() });

function attach(parent: Branch, child: Branch): Branch {
  parent.children.set(child.label.charAt(0), child);
  return child;
}

export class PrefixTree {
  readonly #root = branchOf("");

  add(text: string): void {
    let branch = this.#root;
    for (let at = 0; at < text.length; at += branch.label.length) {
      const child = branch.children.get(text.charAt(at));
      if (child === undefined) branch = attach(branch, branchOf(text.slice(at)));
      else branch = text.startsWith(child.label, at) ? child : attach(branch, split(child, text.slice(at)));
    }
    branch.text = text;
  }

  delete(text: string): void {
    const path = this.#pathOf(text);
    let branch = path.pop();
    if (branch?.text !== text) return;
    branch.text = null;
    for (const parent of path.reverse()) {
      if (branch.text !== null || branch.children.size > 1) return;
      parent.children.delete(branch.label.charAt(0));
      for (const only of branch.children.values()) attach(parent, { ...only, label: branch.label + only.label });
      branch = parent;
    }
  }

  /** Returns the strings of the set that are prefixes of `key`, shortest first. */
  prefixesOf(key: string): string[] {
    const prefixes: string[] = [];
    for (const { text } of this.#pathOf(key)) if (text !== null) prefixes.push(text);
    return prefixes;
  }

  #pathOf(key: string): Branch[] {
    const path: Branch[] = [];
    let branch: Branch | undefined = this.#root;
    for (let at = 0; branch !== undefined && key.startsWith(branch.label, at); ) {
      path.push(branch);
      at += branch.label.length;
      branch = branch.children.get(key.charAt(at));
    }
    return path;
  }
}

/**
 * Splits `branch` where its label and `rest` first differ, and returns the new parent, which holds their common prefix.
 */
function split(branch: Branch, rest: string): Branch {
  let shared = 0;
  while (branch.label[shared] === rest[shared]) shared += 1;
  const parent = branchOf(rest.slice(0, shared));
  branch.label = branch.label.slice(shared);
  attach(parent, branch);
  return parent;
}
