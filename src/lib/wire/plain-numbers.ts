/**
 * Makes protobufjs read 64-bit fields as plain numbers.
 *
 * This module must run before the generated module, which creates its default values when it loads. Otherwise
 * protobufjs would use the `long` package and return objects, and `===` between two equal terms would silently be
 * false.
 */
import protobuf from "protobufjs/minimal.js";

// The declared type does not allow `Long` to be absent, although the library does. `Reflect.set` avoids a cast.
Reflect.set(protobuf.util, "Long", undefined);
protobuf.configure();
