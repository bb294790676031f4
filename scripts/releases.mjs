// The released versions with their commits, oldest first. The tests of stored data open the fixtures of all of them,
// and the tests of upgrades build the latest one from the history of this repository.

export const RELEASES = {
  "0.1.0": "2ca22b85f79dfc5d6509e544a8729e9c65617fd2",
  "0.2.0": "d01bc5472699188e7e0cad7536325643a466a07b",
  "0.3.0": "93c15a27d9e7019c787c292febdb11f5b24a00b0",
  "0.4.0": "ad1ceb3b19379c9fcaace776ab13f39242db17d2",
  "0.5.0": "849bcbbb16ae4098c826ae0d5c97d2897f28a321",
  "0.6.0": "303142b471f15fa0e410cc4be33fea652d84d31e",
  "0.7.0": "922fae34283542392f9e8433fa7e6cd3dcc77ebd",
  "0.8.0": "c66c80a8a7c016de37012fd76c91e11f4074e9c6",
  "0.9.0": "065570be1a602868d667ff8a4d68cad9cf29ad3c",
  "0.10.0": "86faeaa78ebc0829cd3a62bf44993948c9ea5cff",
  "0.11.0": "ffc262c04fd2e28ff1a2b0fe0e762fd2a7a8b7d7",
  "0.12.0": "e0cb5cdca0b24595a6697745fed1047a58d02f35",
  "0.13.0": "768e994fa59c989a5cbad20e856c6ccbc03b6e56",
  "0.14.0": "e40d448fa1e9827232ff81757dc23c9dd44caa54",
  "0.15.0": "07f70c7e568734c20f9c2f3fd278af84d777811c",
  "0.16.0": "370f0c7b9be64a964c02dbc382a902e3a36c6a68",
  "0.17.0": "7ac8ff16edfec69849166b44cbb4c34198caf8e7",
  "0.18.0": "daf7e013de8b1ccfe2b2355fcd3517d4eaa0859e",
};

export const LATEST_RELEASE = Object.keys(RELEASES).at(-1);

/** The development dependencies that the latest release needs to build its bundles. The others are large. */
export const BUNDLED_WITH = [
  "esbuild",
  "@exodus/bytes",
  "@jridgewell/sourcemap-codec",
  "protobufjs-cli",
  "string-width",
  "uplot",
];

/** Returns the version `first` and all later ones. */
export function releasesSince(first) {
  const versions = Object.keys(RELEASES);
  if (!versions.includes(first)) throw new RangeError(`${first} is not one of the releases ${versions.join(", ")}.`);
  return versions.slice(versions.indexOf(first));
}
