import type { Shape } from "circula";

export type AnyLicence = Shape<"LicenceState"> & Shape<"GrantState">;
