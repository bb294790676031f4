/** Stands in for `Promise.withResolvers`, which Node.js 20 lacks. */

export interface Resolvers<T> {
  readonly promise: Promise<T>;
  readonly resolve: (value: T) => void;
  readonly reject: (reason: unknown) => void;
}

export function withResolvers<T = void>(): Resolvers<T> {
  let settlers!: Omit<Resolvers<T>, "promise">;
  const promise = new Promise<T>((resolve, reject) => (settlers = { resolve, reject }));
  return { promise, ...settlers };
}
