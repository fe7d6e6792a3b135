import { MAX_CREDENTIAL_CHARACTERS } from '@nexus/governance/identity/encoding'

const MAX_PICTURE_BYTES = 20_000_000
/** In pixels. A dense code that fails at one size often works at another. */
const SIDES = [1_400, 2_000, 1_000]

/** The text of a file, or of the QR code in a picture. @throws if it is too large, or has no code */
export async function readFileText(file: File): Promise<string> {
  const isPicture = file.type.startsWith('image/')
  if (file.size > (isPicture ? MAX_PICTURE_BYTES : 4 * MAX_CREDENTIAL_CHARACTERS))
    throw new Error(`${file.name} is too large`)
  if (isPicture) return scan(await loadImage(file))
  const { decodeText } = await import('@nexus/kit/tables/text')
  return decodeText(new Uint8Array(await file.arrayBuffer()))
}

/** The page's policy allows pictures from `data:` only. An SVG in an image runs no script. */
async function loadImage(file: File): Promise<HTMLImageElement> {
  const image = new Image()
  image.src = await new Promise<string>((resolve, reject) => {
    const reader = new FileReader()
    reader.onload = () => resolve(`${reader.result}`)
    reader.onerror = () => reject(reader.error)
    reader.readAsDataURL(file)
  })
  await image.decode()
  return image
}

async function scan(image: HTMLImageElement): Promise<string> {
  const { decodeQR } = await import('qr/decode.js')
  let cause: unknown
  for (const side of SIDES) {
    try {
      return decodeQR(toPixels(image, side), { effort: 3, timeLimit: 3_000 })
    } catch (error) {
      cause = error
    }
  }
  throw new Error('the picture has no readable QR code', { cause })
}

function toPixels(image: HTMLImageElement, side: number): ImageData {
  const ratio = image.width / image.height || 1 // an SVG may have no size
  const canvas = document.createElement('canvas')
  canvas.width = side * Math.min(1, ratio)
  canvas.height = side / Math.max(1, ratio)
  const context = canvas.getContext('2d')
  if (!context) throw new Error('this browser cannot read pictures')
  context.fillStyle = '#fff'
  context.fillRect(0, 0, canvas.width, canvas.height)
  context.drawImage(image, 0, 0, canvas.width, canvas.height)
  return context.getImageData(0, 0, canvas.width, canvas.height)
}
