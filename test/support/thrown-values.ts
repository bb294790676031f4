/** Values that an application may throw, and that throw again when they are read or turned into text. */

const refuse = (): never => {
  throw new Error("unreadable");
};

/** The getters of a DOMException refuse any object that only has its prototype. */
export const copiedDomException = (): object => Object.create(DOMException.prototype);

/** An Immer draft is such a proxy once its handler has ended. */
function revokedProxy(): object {
  const { proxy, revoke } = Proxy.revocable({}, {});
  revoke();
  return proxy;
}

/** The stack comes first, because V8 reads the name and the message when it formats the stack. */
const errorWith = (name: string, property: PropertyDescriptor) => (): Error => {
  const error = new Error("bad");
  return Object.defineProperty(Object.assign(error, { stack: error.stack }), name, property);
};

/** The values are made by functions, so that the test runner does not try to print them. */
export const UNREADABLE: readonly (readonly [string, () => unknown])[] = [
  ["a copied DOMException", copiedDomException],
  ["a revoked proxy", revokedProxy],
  ["an object without a prototype", () => Object.create(null)],
  ["a symbol", () => Symbol("bad")],
  ["an error whose message is a symbol", errorWith("message", { value: Symbol("bad") })],
  ["an error whose cause is a copied DOMException", () => new Error("bad", { cause: copiedDomException() })],
  ["an error whose cause is a revoked proxy", () => new Error("bad", { cause: revokedProxy() })],
  ["an error whose errors are a revoked proxy", errorWith("errors", { value: revokedProxy() })],
  ...["name", "message", "stack", "cause", "code"].map(
    (name) => [`an error whose ${name} throws`, errorWith(name, { get: refuse })] as const,
  ),
];
