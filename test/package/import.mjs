// The package, loaded as ES modules.
import * as graft from "graft-ts";
import * as lab from "graft-ts/lab";
import usePackage from "./use-package.cjs";

await usePackage(graft, lab);
