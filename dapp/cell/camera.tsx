import { decodeQR } from 'qr/decode.js'
import { useEffect, useRef, useState } from 'react'
import { useCell } from './context.ts'

const FRAME_MS = 150

function readFrame(video: HTMLVideoElement, canvas: HTMLCanvasElement): string | null {
  const context = canvas.getContext('2d', { willReadFrequently: true })
  if (!context || video.videoWidth === 0) return null
  canvas.width = video.videoWidth
  canvas.height = video.videoHeight
  context.drawImage(video, 0, 0)
  try {
    return decodeQR(context.getImageData(0, 0, canvas.width, canvas.height))
  } catch {
    return null // most frames have no code
  }
}

/** Shows the back camera, and reports each QR code in view. */
export function Camera({ onText }: { onText(text: string): void }) {
  const { say } = useCell()
  const video = useRef<HTMLVideoElement>(null)
  const listener = useRef(onText)
  listener.current = onText
  const [hasFailed, setFailed] = useState(false)
  useEffect(() => {
    const canvas = document.createElement('canvas')
    const tracks = navigator.mediaDevices.getUserMedia({ video: { facingMode: 'environment', width: 1280 } }).then(
      stream => {
        if (video.current) video.current.srcObject = stream
        return stream.getTracks()
      },
      () => {
        setFailed(true)
        return []
      },
    )
    const timer = setInterval(() => {
      const text = video.current && readFrame(video.current, canvas)
      if (text) listener.current(text)
    }, FRAME_MS)
    return () => {
      clearInterval(timer)
      void tracks.then(all => {
        for (const track of all) track.stop()
      })
    }
  }, [])
  return hasFailed ? <p role="alert">{say('no.camera')}</p> : <video ref={video} autoPlay muted playsInline />
}
