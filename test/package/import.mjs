// The package, loaded as ES modules.
import * as graft from "graft-ts";
import * as client from "graft-ts/client";
import * as lab from "graft-ts/lab";
import usePackage from "./use-package.cjs";

await usePackage(graft, lab, client);
