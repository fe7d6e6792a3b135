import { hashText, shortId } from '@nexus/payments/formats/cash/codes'
import { addList, unsealList } from '@nexus/payments/transfers/cash/phone'
import { useEffect, useState } from 'react'
import { useCell } from './context.ts'
import { FileInput } from './inputs.tsx'
import { Handover } from './outputs.tsx'

export function PhoneScreen() {
  const { phone, say, cash, day, time, change } = useCell()
  const [isCached, setCached] = useState(false)
  const [isPersistent, setPersistent] = useState(false)
  useEffect(() => {
    void navigator.serviceWorker.ready.then(() => setCached(true))
    const persist = () => void navigator.storage.persist().then(setPersistent)
    persist()
    addEventListener('appinstalled', persist)
    return () => removeEventListener('appinstalled', persist)
  }, [])
  async function load(file: File) {
    const list = await unsealList(phone, new Uint8Array(await file.arrayBuffer()))
    await change(stored => addList(stored, list))
  }
  return (
    <>
      <p className={isCached ? 'badge' : 'badge none'}>{say(isCached ? 'phone.ready' : 'phone.loading')}</p>
      {!isPersistent && <p className="badge none">{say('phone.install')}</p>}
      <section>
        <h2>{say('phone.register')}</h2>
        <code>{shortId(hashText(phone.enrolment.key))}</code>
        <Handover name="phone" make={async () => phone.enrolment} />
      </section>
      <section>
        <h2>{say('phone.lists')}</h2>
        {phone.books.map(({ id, list }) => (
          <div key={id}>
            <h3>{list.purpose}</h3>
            <code>{shortId(id)}</code>
            <p>
              {say('phone.terms', {
                all: list.vouchers.length,
                amount: cash(list.limit, list),
                from: day(list.from),
                to: day(list.expires),
              })}
            </p>
          </div>
        ))}
        <FileInput label={say('phone.load')} onFile={load} />
      </section>
      <small>{say('phone.clock', { time: time(Date.now()) })}</small>
    </>
  )
}
