// Loaded on demand, which keeps the signing code out of the first load.
export { portalToken } from "circula";
