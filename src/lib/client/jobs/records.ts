/** What the records of schedules and shards have in common. Anybody can write to their keys, so no reader trusts them. */

/** All keys and claims of schedules and shards begin with this. */
export const JOBS_PREFIX = "_graft/";

/** With a slash in its name, the keys of one job would lie among those of another. */
export const escapedName = (name: string): string => name.replace(/[%/]/g, encodeURIComponent);

export const isTime = (ms: unknown): boolean => typeof ms === "number" && !Number.isNaN(new Date(ms).getTime());

export const arrayOrEmpty = (value: unknown): unknown[] => (Array.isArray(value) ? value : []);
