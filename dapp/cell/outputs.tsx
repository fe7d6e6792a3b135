import { type CashDocument, documentId } from '@nexus/payments/formats/cash/documents'
import { splitDocument } from '@nexus/payments/formats/cash/qr-parts'
import { encodeQR } from 'qr'
import { useEffect, useState } from 'react'
import { useCell } from './context.ts'

const CODE_MS = 900

export const qrImage = (text: string): string =>
  `data:image/svg+xml,${encodeURIComponent(encodeQR(text, 'svg', { border: 4 }))}`

export function saveFile(name: string, text: string): void {
  const link = document.createElement('a')
  link.href = URL.createObjectURL(new Blob([text], { type: 'text/plain' }))
  link.download = name
  link.click()
}

/** The codes follow each other until the cashier steps through them by hand. */
function QrSeries({ parts }: { parts: readonly string[] }) {
  const { say } = useCell()
  const [step, setStep] = useState(0)
  const [isPlaying, setPlaying] = useState(true)
  useEffect(() => {
    const timer = isPlaying ? setInterval(() => setStep(last => last + 1), CODE_MS) : undefined
    return () => clearInterval(timer)
  }, [isPlaying])
  const index = step % parts.length
  const caption = say('qr.part', { part: index + 1, parts: parts.length })
  return (
    <figure>
      <img src={qrImage(parts[index] ?? '')} alt={caption} />
      <figcaption>{caption}</figcaption>
      <button
        type="button"
        onClick={() => {
          setPlaying(false)
          setStep(step + 1)
        }}
      >
        {say('next')}
      </button>
    </figure>
  )
}

/** Hands a document over as a file or as QR codes. */
export function Handover({ name, make }: { name: string; make(): Promise<CashDocument> }) {
  const { say, attempt } = useCell()
  const [parts, setParts] = useState<string[] | null>(null)
  const save = async () => {
    const made = await make()
    saveFile(`${name}-${documentId(made).slice(0, 6)}.txt`, JSON.stringify(made))
  }
  return (
    <>
      <div className="row">
        <button type="button" onClick={() => attempt(save)}>
          {say('save')}
        </button>
        <button
          type="button"
          aria-expanded={parts !== null}
          onClick={() => attempt(async () => setParts(parts ? null : splitDocument(await make())))}
        >
          {say('qr.show')}
        </button>
      </div>
      {parts && <QrSeries parts={parts} />}
    </>
  )
}
