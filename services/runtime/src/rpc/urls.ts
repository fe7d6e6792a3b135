/** The endpoints in `--rpc`: one URL, or several with commas between them. Other commas belong to a URL. */
export const splitRpcUrls = (text: string): string[] => text.split(/\s*,\s*(?=\w+:\/\/)/)
