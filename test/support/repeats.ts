/** How often a test repeats something: the usual number, or the full one when `GRAFT_FULL=1` is set. */
export const repeats = (usual: number, full: number): number => (process.env.GRAFT_FULL === "1" ? full : usual);
