export { graft } from "./messages.js";
