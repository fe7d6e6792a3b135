import { address, milliseconds } from '@nexus/runtime/service/config'
import { z } from 'zod'

/** How a service follows its network. It pins `chain.chainId`, `chain.registry` and `accessManager`. */
export const networkSchema = z.strictObject({
  /** The URL or folder that has `manifest.json` and `operators.json`. It is not trusted. */
  source: z.string().min(1),
  accessManager: address,
  /** Contracts that the chain does not authorise, and hosts that are private or lack HTTPS. */
  consent: z.array(z.string().min(1)).max(256).default([]),
  checkMs: milliseconds.default(60_000),
})
export type NetworkSettings = z.infer<typeof networkSchema>
export type NewNetworkSettings = z.input<typeof networkSchema>

export const isUrl = (source: string): boolean => /^https?:\/\//i.test(source)

export const resolveNetwork = ({ network }: { network?: NetworkSettings | undefined }, at: (file: string) => string) =>
  network && { network: { ...network, source: isUrl(network.source) ? network.source : at(network.source) } }

/** @param subject a contract's address, or a URL. A host without a port stands for all its ports */
export function hasConsent({ consent }: NetworkSettings, subject: string): boolean {
  const url = URL.parse(subject)
  const names = url ? [url.hostname, url.host, url.origin] : [subject]
  return consent.some(given => names.includes(given.toLowerCase().replace(/\/$/, '')))
}
