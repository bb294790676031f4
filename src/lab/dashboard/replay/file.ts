/**
 * Puts replays into one HTML file, together with the page's script and style sheet. The file's content security policy
 * allows exactly that script and that style sheet, and no request.
 */
import { createHash } from "node:crypto";
import type { Language } from "../../../i18n/language.ts";
import { readAsset } from "../assets.ts";
import { REPLAYS_ELEMENT, type ScenarioReplay } from "./format.ts";

const hashOf = (text: string): string => `'sha256-${createHash("sha256").update(text).digest("base64")}'`;

/** Without a `<`, no caption can end the element that holds the data. */
const inertJson = (value: unknown): string => JSON.stringify(value).replaceAll("<", "\\u003c");

/** `language` is that of the command. The reader can switch to the other one. */
export function replayFile(replays: readonly ScenarioReplay[], language: Language): string {
  const script = readAsset("replay.js");
  const style = readAsset("replay.css");
  const policy = `default-src 'none'; script-src ${hashOf(script)}; style-src ${hashOf(style)}; img-src data:; base-uri 'none'`;
  return `<!doctype html>
<html lang="${language}">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta http-equiv="content-security-policy" content="${policy}">
<title>graft-ts</title>
<link rel="icon" href="data:,">
<style>${style}</style>
</head>
<body>
<script type="application/json" id="${REPLAYS_ELEMENT}">${inertJson(replays)}</script>
<script type="module">${script}</script>
</body>
</html>
`;
}
