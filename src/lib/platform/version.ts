/** The package version. The build copies it from package.json, and unbundled code reports a placeholder. */
declare const __GRAFT_VERSION__: string | undefined;

export const VERSION: string = typeof __GRAFT_VERSION__ === "string" ? __GRAFT_VERSION__ : "0.0.0-unbuilt";
