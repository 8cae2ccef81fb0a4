import { to } from "../../address.ts";
import { Banner } from "../../components/Banner.tsx";
import { words } from "../words.ts";

/** Explains where a new member's first key and its proof come from. */
export function Admission() {
  const say = words();
  return (
    <Banner tone="info">
      <p>{say.admission}</p>
      <p>
        <code>circula key show officer --possession CREDIT_CODE</code>
      </p>
      <a href={to("applications")}>{say.applications}</a>
    </Banner>
  );
}
