import { X509Certificate } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { writeFileDurably } from '@nexus/kit/durable'
import { inputError } from '@nexus/kit/errors'
import { addressIn } from '@nexus/runtime/keys/keystore'
import { readRelayerConfig } from '../config.ts'
import { certificatesIn, type Registration } from './registration.ts'

const bytesOf = (text: string) => new TextEncoder().encode(text)

/**
 * Makes these operators the only peers of a relayer, in its configuration and in the file of certificates that it trusts. Certificates of
 * authorities stay there. @returns the peers
 */
export async function introduce(configFile: string, members: readonly Registration[]): Promise<Registration[]> {
  const { tls, operator } = readRelayerConfig(configFile)
  const own = await addressIn(operator)
  const peers = members.filter(member => member.operator !== own)
  const certificates = peers.flatMap(({ certificate }) => certificate?.trim() ?? [])
  if (certificates.length > 0 && !tls)
    throw inputError(
      'no-tls',
      `${configFile} has no "tls", but other operators use HTTPS: add your certificate and its key to it`,
      { configFile },
    )
  if (tls) {
    const authorities = certificatesIn(tls.caFile).filter(text => new X509Certificate(text).ca)
    const trusted = new Set([...authorities, ...certificatesIn(tls.certFile), ...certificates])
    await writeFileDurably(tls.caFile, bytesOf(`${[...trusted].join('\n')}\n`))
  }
  const config = JSON.parse(readFileSync(configFile, 'utf8')) // parsed by readRelayerConfig above
  config.peers = peers.map(({ operator, url, pqPublicKeyHash }) => ({ operator, url, pqPublicKeyHash }))
  await writeFileDurably(configFile, bytesOf(`${JSON.stringify(config, null, 2)}\n`))
  return peers
}
