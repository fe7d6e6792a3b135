/** After https://docs.pawapay.io/v2/api-reference/finances/initiate-statement. */
import { setTimeout } from 'node:timers/promises'
import { inputError, tryAgainError } from '@nexus/kit/errors'
import { type Account, type Statement, type StatementQuery, unclear } from '@nexus/payments/provider'
import { jsonOf } from '@nexus/runtime/http/transport'
import { z } from 'zod'
import { answerError, jsonBody, type PawapaySettings } from './client.ts'
import { wallets } from './messages.ts'
import { operationOf, readActiveConf } from './phone-companies.ts'
import { buildStatement } from './statement-file.ts'
import { MAX_STATEMENT_BYTES, type Rows, readRows } from './statement-rows.ts'

type Own = Account<PawapaySettings>

const MAX_RANGE_MS = 31 * 86_400_000
/** A statement can be so far behind the wallet. */
const LAG_MS = 3_600_000
/** Only rows state a balance, so that of a quiet month is looked for in so many earlier ones. */
const MAX_QUIET_MONTHS = 12
const MAX_POLLS = 70
const MAX_PAUSE_MS = 5_000
const UPLOAD = "export the statement in pawaPay's dashboard, and give that file"

const accepted = z.object({
  statementId: z.guid(),
  status: z.literal('ACCEPTED'),
  created: z.iso.datetime({ offset: true }),
})
const generated = z.object({ data: z.object({ status: z.string(), downloadUrl: z.url().nullish() }) })

export async function fetchStatement(account: Own, query: StatementQuery): Promise<Statement> {
  const { currency, fromMs, toMs } = query
  const request = {
    wallet: await chooseWallet(account, currency),
    callbackUrl: await findCallbackUrl(account, currency),
  }
  let isProvisional = false
  async function fetchRows(startMs: number, endMs: number): Promise<Rows> {
    const [startDate, endDate] = [startMs, endMs].map(ms => new Date(ms).toISOString().slice(0, 19))
    const answer = await account.ask(
      'POST',
      '/v2/statements',
      jsonBody({ ...request, startDate, endDate, compressed: true }),
    )
    const { data } = accepted.safeParse(jsonOf(answer))
    if (answer.status !== 200 || !data) throw answerError('a statement', answer)
    isProvisional ||= Date.parse(data.created) < endMs + LAG_MS
    const { rows, unread } = readRows(await download(account, await pollUrl(account, data.statementId)), currency)
    // The documentation leaves open whether the last second counts.
    return { rows: rows.filter(({ atMs }) => atMs >= startMs && atMs < endMs), unread }
  }

  const parts: Rows[] = []
  for (let startMs = fromMs; startMs < toMs; startMs += MAX_RANGE_MS)
    parts.push(await fetchRows(startMs, Math.min(startMs + MAX_RANGE_MS, toMs)))
  const isQuiet = () => parts.every(({ rows, unread }) => rows.length + unread.length === 0)
  for (let back = 0; back < MAX_QUIET_MONTHS && isQuiet(); back++)
    parts.push(await fetchRows(fromMs - (back + 1) * MAX_RANGE_MS, fromMs - back * MAX_RANGE_MS))
  const all = { rows: parts.flatMap(({ rows }) => rows), unread: parts.flatMap(({ unread }) => unread) }
  return { ...buildStatement(all, query), isProvisional }
}

async function chooseWallet({ ask, settings }: Own, currency: string) {
  const answer = await ask('GET', '/v2/wallet-balances')
  const { data } = wallets.safeParse(jsonOf(answer))
  if (answer.status !== 200 || !data) throw answerError('its wallets', answer)
  const found = data.balances.filter(
    one => one.currency === currency && one.country === (settings.country ?? one.country),
  )
  const [wallet] = found
  if (!wallet || found.length > 1)
    throw inputError(
      'bad-config',
      `your account has ${found.length} wallets in ${currency}, and a statement is of one: check "pawapay.country" in the connection, or ${UPLOAD}`,
    )
  return { country: wallet.country, currency, ...(wallet.provider && { provider: wallet.provider }) }
}

/** pawaPay requires one, although we poll. It posts the link to the statement there, so it must be the insurer's own. */
async function findCallbackUrl({ ask, settings }: Own, currency: string): Promise<string> {
  if (settings.statementCallbackUrl) return settings.statementCallbackUrl
  const { companies } = await readActiveConf(ask, 'DEPOSIT')
  const url = companies.map(one => operationOf(one, 'DEPOSIT', currency)?.callbackUrl).find(Boolean)
  if (url) return url
  throw inputError(
    'bad-config',
    `pawaPay makes a statement only with a callback: set "pawapay.statementCallbackUrl" in the connection to an HTTPS address of your own, or ${UPLOAD}`,
  )
}

async function pollUrl({ ask }: Own, statementId: string): Promise<string> {
  for (let polls = 0; polls < MAX_POLLS; polls++) {
    const answer = await ask('GET', `/v2/statements/${statementId}`)
    const found = generated.safeParse(jsonOf(answer)).data?.data
    if (answer.status !== 200 || !found) throw answerError('the status of a statement', answer)
    if (found.status === 'COMPLETED' && found.downloadUrl) return found.downloadUrl
    if (found.status === 'FAILED') break
    await setTimeout(Math.min(20 * 4 ** polls, MAX_PAUSE_MS))
  }
  throw tryAgainError('bank-unclear', `pawaPay did not finish the statement: try again, or ${UPLOAD}`)
}

/** The link is signed, and can lead to another host, which must not see our token. */
async function download({ transport, timeoutMs, url: apiUrl }: Own, url: string): Promise<Uint8Array> {
  const { protocol, origin } = new URL(url)
  if (protocol !== 'https:' && origin !== new URL(apiUrl).origin)
    throw tryAgainError('bank-unclear', `pawaPay's link to the statement is not HTTPS: ${UPLOAD}`)
  const answer = await transport.request({ method: 'GET', url, timeoutMs, mostBytes: MAX_STATEMENT_BYTES })
  if (answer.status !== 200) throw unclear('the file of a statement', answer.status)
  return answer.bytes
}
