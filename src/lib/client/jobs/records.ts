/**
 * Helpers for the records of both schedules and shards. Any client can write to their keys, so every reader validates
 * them.
 */

/** All keys and claims of schedules and shards begin with this. */
export const JOBS_PREFIX = "_graft/";

/**
 * Escapes `/` and `%` in a job's name. Otherwise the keys of the job "a/b" would lie under the prefix of the job "a".
 */
export const escapedName = (name: string): string => name.replace(/[%/]/g, encodeURIComponent);

export const isTime = (ms: unknown): boolean => typeof ms === "number" && !Number.isNaN(new Date(ms).getTime());

export const arrayOrEmpty = (value: unknown): unknown[] => (Array.isArray(value) ? value : []);
