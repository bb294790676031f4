/** Adds properties whose values are costly to create, and often never read. */

/** Holds the object from which the values are read. */
export const SOURCE = Symbol("source");

type Source<Values> = { read(name: keyof Values): Values[keyof Values] };

/**
 * Returns a function that adds the properties of `names` to an object. They can be spread and assigned like plain properties. All objects
 * share the accessors, because V8 keeps an object that has accessors of its own until the next full garbage collection.
 */
export function lazyProperties<Values>(
  names: readonly (keyof Values)[],
): <T extends object>(object: T, source: Source<Values>) => T & Values {
  const accessorOf = (name: keyof Values): PropertyDescriptor => ({
    enumerable: true,
    configurable: true,
    get(this: { [SOURCE]: Source<Values> }): unknown {
      return this[SOURCE].read(name);
    },
    set(value: unknown): void {
      Object.defineProperty(this, name, { value, enumerable: true, configurable: true, writable: true });
    },
  });
  const accessors = Object.fromEntries(names.map((name) => [name, accessorOf(name)]));
  return <T extends object>(object: T, source: Source<Values>) => {
    Object.defineProperty(object, SOURCE, { value: source });
    return Object.defineProperties(object, accessors) as T & Values;
  };
}
