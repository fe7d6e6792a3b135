import { findParts, partText } from '@nexus/payments/formats/cash/qr-parts'
import { useState } from 'react'
import { Camera } from './camera.tsx'
import { useCell } from './context.ts'
import { saveFile } from './outputs.tsx'

/** A courier's phone collects the QR codes of others, and saves them as one file for the office. */
export function Carry() {
  const { phone, say, change, attempt } = useCell()
  const [isScanning, setScanning] = useState(false)
  const totals = new Map(phone.carried.map(({ document, parts }) => [document, parts]))
  const keep = (text: string) =>
    change(({ carried }) => {
      for (const part of findParts(text)) if (!carried.some(one => partText(one) === partText(part))) carried.push(part)
    })
  const forget = async () => confirm(`${say('carry.forget')}?`) && change(({ carried }) => carried.splice(0))
  return (
    <section>
      <h2>{say('carry.title')}</h2>
      {isScanning && <Camera onText={text => attempt(() => keep(text))} />}
      {[...totals].map(([id, parts]) => {
        const { length } = phone.carried.filter(({ document }) => document === id)
        return (
          <p key={id} className={length < parts ? 'badge none' : 'badge'}>
            {say('carry.count', { id: id.slice(0, 6), have: length, parts })}
          </p>
        )
      })}
      <button type="button" onClick={() => setScanning(!isScanning)}>
        {say(isScanning ? 'carry.stop' : 'scan')}
      </button>
      {totals.size > 0 && (
        <div className="row">
          <button type="button" onClick={() => saveFile('carried.txt', phone.carried.map(partText).join('\n'))}>
            {say('save')}
          </button>
          <button type="button" onClick={() => attempt(forget)}>
            {say('carry.forget')}
          </button>
        </div>
      )}
    </section>
  )
}
