/** Checks by its content that a file can be a project's picture. */
import { inputError } from '@nexus/kit/errors'
import { sha256 } from 'viem'
import type { PictureExtension } from './reference.ts'

export const MAX_PICTURE_BYTES = 200_000
/** A small file can unpack to gigabytes, which would end the page on a phone. */
const MAX_SIDE_PIXELS = 4_096

interface Header {
  extension: PictureExtension
  width: number
  height: number
}

const hasText = (bytes: Uint8Array, at: number, text: string) =>
  [...text].every((letter, n) => bytes[at + n] === letter.charCodeAt(0))

/** Follows the segments to the first frame header (SOF). */
function readJpeg(view: DataView): Header | undefined {
  for (let at = 2; view.getUint8(at) === 0xff;) {
    const marker = view.getUint8(at + 1)
    if (marker >> 4 === 0xc && ![0xc4, 0xc8, 0xcc].includes(marker))
      return { extension: 'jpg', height: view.getUint16(at + 5), width: view.getUint16(at + 7) }
    at += marker === 0xff ? 1 : 2 + view.getUint16(at + 2)
  }
  return undefined
}

function readWebp(bytes: Uint8Array, view: DataView): Header | undefined {
  const bits = (at: number, shift: number, count: number) => (view.getUint32(at, true) >>> shift) % 2 ** count
  const sized = (width: number, height: number): Header => ({ extension: 'webp', width, height })
  if (hasText(bytes, 12, 'VP8 ')) return sized(bits(26, 0, 14), bits(26, 16, 14))
  if (hasText(bytes, 12, 'VP8L')) return sized(bits(21, 0, 14) + 1, bits(21, 14, 14) + 1)
  return hasText(bytes, 12, 'VP8X') ? sized(bits(24, 0, 24) + 1, bits(26, 8, 24) + 1) : undefined
}

function readHeader(bytes: Uint8Array): Header | undefined {
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength)
  try {
    if (hasText(bytes, 0, '\x89PNG\r\n\x1a\n') && hasText(bytes, 12, 'IHDR'))
      return { extension: 'png', width: view.getUint32(16), height: view.getUint32(20) }
    if (hasText(bytes, 0, '\xff\xd8\xff')) return readJpeg(view)
    return hasText(bytes, 0, 'RIFF') && hasText(bytes, 8, 'WEBP') ? readWebp(bytes, view) : undefined
  } catch (error) {
    if (error instanceof RangeError) return undefined // the file ends within its header
    throw error
  }
}

export const hashPicture = (bytes: Uint8Array): string => sha256(bytes).slice(2)

/** @param name of the file, for the message @throws NexusError `bad-picture` */
export function checkPicture(name: string, bytes: Uint8Array): { extension: PictureExtension; sha256: string } {
  const invalid = (problem: string) => inputError('bad-picture', `${name} ${problem}`)
  if (bytes.length > MAX_PICTURE_BYTES) throw invalid(`has more than ${MAX_PICTURE_BYTES} bytes: make it smaller`)
  const header = readHeader(bytes)
  if (!header) throw invalid('is no PNG, JPEG or WebP picture')
  const { extension, width, height } = header
  if (Math.max(width, height) > MAX_SIDE_PIXELS)
    throw invalid(`has ${width} by ${height} pixels: scale it to at most ${MAX_SIDE_PIXELS} on each side`)
  return { extension, sha256: hashPicture(bytes) }
}
