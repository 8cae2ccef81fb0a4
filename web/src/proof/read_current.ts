// A module of its own, so that it loads with a page's first proof and not with the page.
export { answersPath, readCurrentProof } from "circula/internal";
