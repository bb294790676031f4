/** Values that an application may throw: some throw again when they are read, and some hold a secret. */

const refuse = (): never => {
  throw new Error("unreadable");
};

/** The getters of a DOMException refuse any object that only has its prototype. */
export const copiedDomException = (): object => Object.create(DOMException.prototype);

/** Every read of such a proxy throws. */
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

export const SECRET = "made-up-s3cret";

const request = { headers: { Authorization: `Bearer ${SECRET}` } };
const httpError = (): Error => Object.assign(new Error("refused"), { request });

/** Thrown values that hold `SECRET` outside their messages. */
export const WITH_SECRET: readonly (readonly [string, unknown])[] = [
  ["a field of an error", httpError()],
  ["a field of a nested cause", new Error("one", { cause: new Error("two", { cause: httpError() }) })],
  ["an aggregated error", new AggregateError([new AggregateError([httpError()]), { token: SECRET }])],
  ["an error in a field", Object.assign(new Error("failed"), { original: httpError() })],
  ["an error's toJSON", Object.assign(new Error("failed"), { toJSON: () => request })],
  ["an error's code that is an object", Object.assign(new Error("failed"), { code: request })],
  ["a plain object", { status: 401, token: SECRET }],
  ["a plain object with a message", { message: "refused", token: SECRET }],
  ["the message of a nested plain object", { body: { message: SECRET } }],
  ["a list of objects", [{ token: SECRET }, [SECRET]]],
  ["the code of a login that is a cause", new Error("failed", { cause: { code: SECRET } })],
  ["a URL that is a cause", new Error("failed", { cause: new URL(`https://user:${SECRET}@example.org`) })],
  ["bytes that are a cause", new Error("failed", { cause: Buffer.from(SECRET) })],
  ["an object's toString", { toString: () => SECRET }],
];
