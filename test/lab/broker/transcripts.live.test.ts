/**
 * The embedded broker answers the transcripts as nats-server does in
 * `test/conformance/transcripts.live.release.test.ts`.
 */
import { SERVER_KINDS } from "../../conformance/servers.ts";
import { describeTranscripts } from "../../conformance/transcript-suite.ts";

for (const kind of SERVER_KINDS) if (kind.embedded) describeTranscripts(kind);
