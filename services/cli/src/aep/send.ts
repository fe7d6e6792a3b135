import path from 'node:path'
import { zipPack } from '@nexus/evidence/aep/zip'
import { operatorFiles } from '@nexus/evidence/relayer/operator/files'
import { inputError, NexusError, tryAgainError, verificationError } from '@nexus/kit/errors'
import { until } from '@nexus/practice/local/poll'
import { type Answer, httpTransport, type Transport } from '@nexus/runtime/http/transport'
import { type Input, jsonOption, optional, withDefault } from '../shared/fields.ts'
import { emit, rows } from '../shared/output.ts'
import { load } from './verify.ts'

const REQUEST_MS = 30_000
const MAX_ANSWER_BYTES = 1_000_000

export const sendOptions = {
  to: { ...optional('url', 'URL of the relayer of any operator'), env: 'NEXUS_OPERATOR' },
  wait: withDefault(optional('seconds', 'How long to wait'), '60'),
  certificates: optional(
    'folder',
    'Folder of an operator, as `nexus node add relayer` wrote it: its certificate opens the relayers of its committee',
  ),
  ...jsonOption,
}

export type SendOptions = Input<typeof sendOptions>

/** A relayer's answer about a pack. */
interface Outcome {
  aepId: string
  outcome: 'pending' | 'signed' | 'refused' | 'archived'
  differences: { check: string; mine: string; theirs: string }[]
  anchor: { txHash: string } | null
}

/** Gives a pack to an operator, and waits until it is on chain. */
export async function sendPack(file: string, { to, wait, certificates, json }: SendOptions): Promise<void> {
  if (!to) throw inputError('no-operator', 'no operator given: add --to with the URL of its relayer')
  if (!/^https?:\/\//.test(to) || !URL.canParse(to))
    throw inputError('bad-url', 'invalid --to: expected an http:// or https:// URL')
  if (!/^\d{1,5}$/.test(wait)) throw inputError('usage', `invalid --wait "${wait}": expected a number of seconds`)
  const pack = await load(file)
  const transport = certificates ? transportWith(certificates) : httpTransport()
  try {
    const url = `${to.replace(/\/+$/, '')}/packs`
    const { aepId } = await ask(transport, url, pack instanceof Uint8Array ? pack : zipPack(pack))
    const { txHash } = await anchored(transport, `${url}/${aepId}/outcome`, Number(wait))
    emit(json === true, { aepId, txHash }, () =>
      rows('The evidence is on chain', [
        ['pack ID', aepId],
        ['transaction', txHash],
      ]),
    )
  } catch (error) {
    // The cause is Node's error, with OpenSSL's words.
    const isClosed =
      error instanceof NexusError && error.code === 'peer-unreachable' && /certificate/i.test(`${error.cause}`)
    if (!isClosed || certificates) throw error
    const message = `${to} answers only to certificates that it trusts: add --certificates with the folder of an operator of its committee`
    throw inputError('no-certificate', message, { to }, error)
  } finally {
    transport.close()
  }
}

/** Shows the certificate of an operator. @throws NexusError `bad-certificates` */
function transportWith(folder: string): Transport {
  const at = (name: 'certificate' | 'certificateKey' | 'authorities') => path.join(folder, operatorFiles[name])
  const tls = { certFile: at('certificate'), keyFile: at('certificateKey'), caFile: at('authorities') }
  try {
    return httpTransport(tls, { acceptsMoved: true })
  } catch (cause) {
    const { certificate, certificateKey, authorities } = operatorFiles
    const message = `cannot use the certificates in ${folder}: ${(cause as Error).message}. Expected ${certificate}, ${certificateKey} and ${authorities}, as \`nexus node add relayer\` writes them for an https URL`
    throw inputError('bad-certificates', message, { folder }, cause)
  }
}

/** @throws NexusError `pack-refused`; `not-anchored` (75) with what the operator's own data say instead */
async function anchored(transport: Transport, url: string, waitSeconds: number): Promise<{ txHash: string }> {
  let last: Outcome | undefined
  const ended = async () => {
    last = await ask(transport, url)
    return last.anchor || last.outcome === 'refused' ? last : undefined
  }
  const result = await until(ended, {
    what: 'the evidence to be on chain',
    withinMs: waitSeconds * 1000,
    everyMs: 250,
  }).catch(cause => {
    const why = last?.differences.length ? `; this operator disagrees: ${reasons(last)}` : ''
    const message = `the evidence is not on chain after ${waitSeconds} s${why}. Operators go on checking it: run the command again to see`
    throw tryAgainError('not-anchored', message, { differences: last?.differences ?? [] }, cause)
  })
  if (result.anchor) return result.anchor
  const [next] = result.differences.find(({ check }) => check === 'sequence')?.mine.split(' ') ?? []
  const remedy = next ? `. Build it again with --sequence ${next}` : ''
  const message = `the operator refused the pack: ${reasons(result)}${remedy}`
  throw verificationError('pack-refused', message, { differences: result.differences })
}

const reasons = ({ differences }: Outcome) =>
  differences
    .map(({ check, mine, theirs }) => `${check}: it has ${mine}${theirs ? `, the pack ${theirs}` : ''}`)
    .join('; ')

/** @throws NexusError with the code and words of the relayer */
async function ask(transport: Transport, url: string, body?: Uint8Array): Promise<Outcome> {
  const answer = await transport.request({
    ...(body ? { method: 'POST', body, contentType: 'application/zip' } : { method: 'GET' }),
    url,
    timeoutMs: REQUEST_MS,
    mostBytes: MAX_ANSWER_BYTES,
  })
  const json = jsonOf(answer)
  if (answer.status < 300) return json as Outcome // as `describe` in the relayer's server writes it
  const { code = 'operator-refused', message = `status ${answer.status}` } = json as { code?: string; message?: string }
  const raise = answer.status < 500 && answer.status !== 429 ? inputError : tryAgainError
  throw raise(code, `the operator answered: ${message}`, { status: answer.status })
}

function jsonOf({ bytes }: Answer): unknown {
  try {
    return JSON.parse(new TextDecoder().decode(bytes)) ?? {}
  } catch {
    return {}
  }
}
