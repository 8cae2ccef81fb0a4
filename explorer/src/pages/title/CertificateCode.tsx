import encodeQR from "qr";
import { to } from "../../address.ts";
import { words } from "./words.ts";

/** The margin that ISO/IEC 18004 requires. */
const quietZoneModules = 4;

/** Opens the certificate on the node that has served this page. White in the dark too, since scanners need it. */
export function CertificateCode({ number }: { number: string }) {
  const say = words();
  const address = to("certificate", number);
  const rows = encodeQR(new URL(address, location.href).href, "raw", {
    ecc: "medium",
    border: quietZoneModules,
  });
  const dots = rows.flatMap((row, y) => row.flatMap((isDark, x) => (isDark ? `M${x} ${y}h1v1h-1z` : [])));
  return (
    <figure class="title-code">
      <a href={address}>
        <svg viewBox={`0 0 ${rows.length} ${rows.length}`} shape-rendering="crispEdges">
          <title>{say.code}</title>
          <rect width="100%" height="100%" fill="white" />
          <path d={dots.join("")} fill="black" />
        </svg>
      </a>
      <figcaption class="quiet">{say.code}</figcaption>
    </figure>
  );
}
