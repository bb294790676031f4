/** Lets a program take a method from its object, as in `const { put } = graft.kv`. */

/** Each call looks the method up in the class, so a spy works on the object and on the class. */
export function bindMethods<T extends object>(object: T, names: readonly (keyof T)[]): void {
  const methods = Object.getPrototypeOf(object);
  for (const name of names) {
    const value = (...args: unknown[]): unknown => methods[name].apply(object, args);
    Object.defineProperty(object, name, { value, writable: true, configurable: true });
  }
}
