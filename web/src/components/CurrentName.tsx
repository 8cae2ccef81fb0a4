import { inBothLanguages } from "../language.ts";
import { UserText } from "./UserText.tsx";

const words = inBothLanguages({ before: " (now ", after: ")" }, { before: "（现名 ", after: "）" });

/** Follows an organisation's former name. */
export const CurrentName = ({ of }: { of: string | undefined }) =>
  of ? [words().before, <UserText text={of} most={80} />, words().after] : null;

export const currentNameText = (name: string | undefined) =>
  name ? words().before + name + words().after : "";
