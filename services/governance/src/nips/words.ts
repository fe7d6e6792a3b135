import type { GovernedNetwork } from '../contracts.ts'
import type { DecodedCall } from '../decode.ts'
import { versionText } from '../registry/version.ts'
import { listSubmissions } from './read.ts'

const isCertify = (call: DecodedCall) => call.contract === 'ComponentRegistry' && call.function?.startsWith('certify(')

/** Tells the seats which proposal a certificate ratifies. The call has only a hash. */
export async function addNipWords(network: GovernedNetwork, calls: readonly DecodedCall[]): Promise<DecodedCall[]> {
  const submissions = calls.some(isCertify) ? await listSubmissions(network) : []
  return calls.map(call => {
    const nip = isCertify(call) && submissions.find(({ componentId }) => componentId === call.args[0]?.value)
    if (!nip) return call
    const words = `ratify NIP ${nip.nipId}: ${nip.specName} ${versionText(nip.release.version)}, by ${nip.publisher}`
    return { ...call, words, sentence: { key: 'ratifyNip', values: {} } }
  })
}
