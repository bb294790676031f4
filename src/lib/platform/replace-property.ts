/** Replaces a property, such as a global, for a limited time. */

/** Returns the function that restores the property. It leaves a value alone that other code has set meanwhile. */
export function replaceProperty(object: object, name: string, value: unknown): () => void {
  const descriptor = Object.getOwnPropertyDescriptor(object, name);
  Object.defineProperty(object, name, { value, configurable: true, writable: true });
  return () => {
    if (Reflect.get(object, name) !== value) return;
    if (descriptor === undefined) Reflect.deleteProperty(object, name);
    else Object.defineProperty(object, name, descriptor);
  };
}
