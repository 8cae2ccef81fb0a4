import encodeQR from "qr";
import { to } from "../../address.ts";
import { publicLink } from "../../connection.ts";
import { words } from "../../titles/words.ts";

/** The margin that ISO/IEC 18004 requires. */
const quietZoneModules = 4;

/** Links to the node's certificate page, also from the signing app. It stays white in dark mode, for scanners. */
export function CertificateCode({ number }: { number: string }) {
  const say = words();
  const address = to("certificate", number);
  const rows = encodeQR(publicLink(address), "raw", {
    ecc: "medium",
    border: quietZoneModules,
  });
  const dots = rows.flatMap((row, y) => row.flatMap((isDark, x) => (isDark ? `M${x} ${y}h1v1h-1z` : [])));
  return (
    <figure>
      <a href={address}>
        <svg
          width="144"
          height="144"
          viewBox={`0 0 ${rows.length} ${rows.length}`}
          shape-rendering="crispEdges"
        >
          <title>{say.code}</title>
          <rect width="100%" height="100%" fill="white" />
          <path d={dots.join("")} fill="black" />
        </svg>
      </a>
      <figcaption class="quiet">{say.code}</figcaption>
    </figure>
  );
}
