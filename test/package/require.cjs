// The package, loaded as CommonJS. A rejection ends the process with exit code 1.
require("./use-package.cjs")(require("graft-ts"), require("graft-ts/lab"), require("graft-ts/client"));
