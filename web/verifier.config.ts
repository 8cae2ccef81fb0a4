import { singleFileConfig } from "./single_file.ts";

// The verifier has no network access, so that dropped files cannot leave the page.
export default singleFileConfig("verify.html");
