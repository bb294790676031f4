// The released versions, oldest first, with what it takes to build each one from the history of this repository.

/** `bundledWith` lists the development dependencies that the release needs for its bundles. The others are large. */
export const RELEASES = {
  "0.1.0": { commit: "2ca22b85f79dfc5d6509e544a8729e9c65617fd2", script: ".ci/build.mjs", bundledWith: ["esbuild"] },
  "0.2.0": {
    commit: "d01bc5472699188e7e0cad7536325643a466a07b",
    script: ".ci/build.mjs",
    bundledWith: ["esbuild", "@jridgewell/sourcemap-codec", "string-width", "uplot"],
  },
  "0.3.0": {
    commit: "93c15a27d9e7019c787c292febdb11f5b24a00b0",
    script: "scripts/build.mjs",
    bundledWith: ["esbuild", "@jridgewell/sourcemap-codec", "string-width", "uplot"],
  },
  "0.4.0": {
    commit: "ad1ceb3b19379c9fcaace776ab13f39242db17d2",
    script: "scripts/build.mjs",
    bundledWith: ["esbuild", "@jridgewell/sourcemap-codec", "string-width", "uplot"],
  },
  "0.5.0": {
    commit: "849bcbbb16ae4098c826ae0d5c97d2897f28a321",
    script: "scripts/build.mjs",
    bundledWith: ["esbuild", "@jridgewell/sourcemap-codec", "string-width", "uplot"],
  },
  "0.6.0": {
    commit: "303142b471f15fa0e410cc4be33fea652d84d31e",
    script: "scripts/build.mjs",
    bundledWith: ["esbuild", "@jridgewell/sourcemap-codec", "string-width", "uplot"],
  },
  "0.7.0": {
    commit: "922fae34283542392f9e8433fa7e6cd3dcc77ebd",
    script: "scripts/build.mjs",
    bundledWith: ["esbuild", "@jridgewell/sourcemap-codec", "string-width", "uplot"],
  },
};
