import { randomBytes } from 'node:crypto'
import { scaleDecimal } from '@nexus/kit/decimal'
import { verificationError } from '@nexus/kit/errors'
import { type Answer, jsonOf } from '@nexus/runtime/http/transport'
import { z } from 'zod'
import { type Ask, type Counterpart, fileIdOf, type Skipped, unclear } from '../../formats/counterpart.ts'
import { currencyDecimals } from '../../formats/currency.ts'
import { isReadable, localName, UNREADABLE } from './answer-names.ts'

const balance = z.object({
  amount: z.string().regex(/^\d{1,18}(\.\d{1,4})?$/),
  currency: z.string().refine(code => Intl.supportedValuesOf('currency').includes(code)),
})

/** Sign-in pages of proxies and networks answer 200 to everything. */
const isPage = (bytes: Uint8Array): boolean =>
  /^\uFEFF?\s*<(!doctype\s+)?html/i.test(Buffer.from(bytes.subarray(0, 200)).toString('utf8'))

/** A bank or provider that takes files as the README of this package says. */
export function fileServer(ask: Ask): Counterpart {
  /**
   * Only an answer that names our file is about it. Older adapters name none: they must deny a file that nobody has.
   * @throws NexusError `bank-unclear`
   */
  const requireAbout = async (id: string, { status, bytes }: Answer) => {
    if (Buffer.from(bytes).includes(id)) return
    const other = isPage(bytes) ? 200 : (await ask('GET', `/payments/${randomBytes(16).toString('hex')}`)).status
    if (other !== 404) throw unclear('a payment file, without naming it,', status)
  }
  const hasFile = async (id: string): Promise<boolean> => {
    const answer = await ask('GET', `/payments/${encodeURIComponent(id)}`)
    if (answer.status === 404) return false
    if (answer.status !== 200) throw unclear('a payment file', answer.status)
    await requireAbout(id, answer)
    return true
  }
  const names = async (): Promise<string[]> => {
    const answer = await ask('GET', '/answers')
    const all = (jsonOf(answer) as { answers?: unknown } | undefined)?.answers
    if (answer.status !== 200 || !Array.isArray(all)) throw unclear('its answers', answer.status)
    if (all.every(name => typeof name === 'string' && /^[^./\\][^/\\]*$/.test(name))) return all
    throw verificationError(
      'bad-answer',
      'the bank lists an answer whose name is not that of a file: ask it what it is',
    )
  }
  const skipped = new Map<string, Skipped>()
  return {
    rewrites: true,
    skipped: () => [...skipped.values()],
    async balance() {
      const answer = await ask('GET', '/balance')
      const read = balance.safeParse(jsonOf(answer))
      if (answer.status !== 200 || !read.success) return null
      const { amount, currency } = read.data
      return { units: scaleDecimal(amount, currencyDecimals(currency)), currency }
    },
    async give(name, body) {
      const id = fileIdOf(body)
      if (await hasFile(id)) return null
      const contentType = /\.xml$/i.test(name) ? 'application/xml' : 'text/csv'
      const answer = await ask('POST', '/payments', { body, contentType, headers: { 'idempotency-key': id } })
      const { status } = answer
      if (status >= 200 && status < 300) {
        await requireAbout(id, answer)
        return null
      }
      if (![400, 409, 413, 415, 422].includes(status)) throw unclear('taking a payment file', status)
      return `the bank does not take this file (${status})`
    },
    async *answers(known) {
      const listed = await names()
      for (const name of skipped.keys()) if (!listed.includes(name)) skipped.delete(name)
      for (const name of listed) {
        if (known.has(localName(name)) || skipped.has(name)) continue
        const { status, bytes } = await ask('GET', `/answers/${encodeURIComponent(name)}`)
        if (status !== 200 || isPage(bytes)) throw unclear('an answer', status)
        if (isReadable(name, bytes)) yield { name: localName(name), bytes }
        else skipped.set(name, { file: name, problem: UNREADABLE })
      }
    },
  }
}
