import { useEffect, useState } from "preact/hooks";

/** Follows a media query when the window is resized or the phone rotated. */
export function useMedia(query: string): boolean {
  const [matches, setMatches] = useState(() => matchMedia(query).matches);
  useEffect(() => {
    const media = matchMedia(query);
    const update = () => setMatches(media.matches);
    update();
    media.addEventListener("change", update);
    return () => media.removeEventListener("change", update);
  }, [query]);
  return matches;
}

export const useIsPhone = () => useMedia("screen and (max-width: 40rem)");
