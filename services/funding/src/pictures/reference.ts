/** How a dossier names its project's picture, and where a site keeps both. It runs in browsers too. */

export interface Picture {
  url: string
  /** The SHA-256 hash of the file: 64 hex digits in lower case. */
  sha256: string
}

export const PICTURE_EXTENSIONS = ['png', 'jpg', 'webp'] as const
export type PictureExtension = (typeof PICTURE_EXTENSIONS)[number]

export const formatPictureLine = ({ url, sha256 }: Picture): string => `Picture: ${url} sha256:${sha256}`

/** @returns undefined unless it is an HTTPS address */
export function parsePictureUrl(text: string): string | undefined {
  try {
    const { protocol, href } = new URL(text) // older browsers have no `URL.parse`
    return protocol === 'https:' ? href : undefined
  } catch {
    return undefined
  }
}

/** The words of a dossier, for a page that shows the picture in another way. */
export const withoutPictureLine = (text: string): string =>
  text
    .split(/\r\n?|\n/)
    .filter(line => !parsePictureLine(line))
    .join('\n')

/** @returns undefined for any other line */
export function parsePictureLine(line: string): Picture | undefined {
  const [, url, hash] = /^picture:\s*(\S+)\s+(?:sha-?256[:=]\s*)?(?:0x)?([0-9a-f]{64})$/i.exec(line.trim()) ?? []
  return url && hash ? { url, sha256: hash.toLowerCase() } : undefined
}

/** Whether a description has a line that was meant to name a picture. `parseDossier` has taken a valid one out. */
export const hasInvalidPictureLine = (description: string | null): boolean =>
  /^[ \t]*picture:[ \t]*<?\w+:\/\//im.test(description ?? '')

export const INVALID_PICTURE_LINE = 'the line of the picture is invalid: expected "Picture: URL sha256:HASH"'

/** Relative to the site. */
export const pictureFolder = (round: string): string => `pictures/${round.toLowerCase()}`

export const isOnTheWeb = ({ uri }: { uri: string }): boolean => uri.startsWith('https://')

/** Where a site keeps its copy of a dossier that lies on the web. */
export const dossierPath = (hash: string): string => `dossiers/${hash.toLowerCase()}.txt`

/** The paths at which a site may have a picture. Its content decides the extension, which the URL's own most often tells. */
export function listPicturePaths(round: string, { url, sha256 }: Picture): string[] {
  const hinted = /\.(png|webp)(?:$|[?#])/i.exec(url)?.[1]?.toLowerCase() ?? 'jpg'
  return [...new Set([hinted, ...PICTURE_EXTENSIONS])].map(type => `${pictureFolder(round)}/${sha256}.${type}`)
}
