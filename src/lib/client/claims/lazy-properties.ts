/** Adds properties whose values are costly to create, and often never read. */

const VALUE_OF = Symbol("valueOf");

type Getters<Values> = { readonly [Name in keyof Values]: () => Values[Name] };

/**
 * Returns a function that adds the properties of `names` to an object. They can be spread and assigned like plain properties. All objects
 * share the accessors, because V8 keeps an object that has accessors of its own until the next full garbage collection.
 */
export function lazyProperties<Values>(
  names: readonly (keyof Values)[],
): <T extends object>(object: T, getters: Getters<Values>) => T & Values {
  const accessorOf = (name: keyof Values): PropertyDescriptor => ({
    enumerable: true,
    configurable: true,
    get(this: { [VALUE_OF](name: keyof Values): unknown }): unknown {
      return this[VALUE_OF](name);
    },
    set(value: unknown): void {
      Object.defineProperty(this, name, { value, enumerable: true, configurable: true, writable: true });
    },
  });
  const accessors = Object.fromEntries(names.map((name) => [name, accessorOf(name)]));
  return <T extends object>(object: T, getters: Getters<Values>) => {
    Object.defineProperty(object, VALUE_OF, { value: (name: keyof Values): unknown => getters[name]() });
    return Object.defineProperties(object, accessors) as T & Values;
  };
}
