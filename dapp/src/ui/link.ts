import { Buffer } from '@nexus/lib/browser/buffer'

/** A file as a part of a link: it opens anywhere, and no server sees it, because browsers keep what follows the `#`. */
export const inLink = (text: string): string => Buffer.from(text).toString('base64url')

/** @throws Error where a part of the link is missing */
export const fromLink = (coded: string): string => new TextDecoder().decode(Buffer.from(coded, 'base64url'))
