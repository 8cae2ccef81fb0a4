import { type DataAccess, fileUrl } from "circula";

/** The provider chooses the URL, so every character that a shell interprets within double quotes is percent-encoded. */
const quotedUrl = (url: string) =>
  `"${new URL(url).href.replace(/["$`\\!{}]/g, (found) => `%${found.charCodeAt(0).toString(16)}`)}"`;

/** Keeps a directory that is named after the deal equal to the newest revision. */
export const rcloneExample = (url: string, subject: string, key: string) =>
  `rclone sync :http: ${subject.slice(0, 9)} --http-url ${quotedUrl(`${url}/v1/folders/latest/`)} --http-headers "Authorization,Bearer ${key}"`;

/** Calls the API or, without one, saves the newest file. */
export function curlExample(url: string, { api, files }: DataAccess, key: string): string | undefined {
  const file = files.at(-1);
  const target = api ? quotedUrl(api.url) : file && `-OJ ${quotedUrl(fileUrl({ url }, file))}`;
  return target && `curl --fail ${target} -H "Authorization: Bearer ${key}"`;
}
