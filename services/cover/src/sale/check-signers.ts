import type { Readable } from '@nexus/actions/reading'
import { unlessRefused } from '@nexus/actions/unless-refused'
import { listSignedDatasets } from '@nexus/evidence/packs/feed-sources'
import { findControl, oneSignerText } from '@nexus/evidence/stations/independence'
import type { FeedSpec } from '@nexus/kit/feed'
import { isAddress, isHash } from 'viem'
import type { PartDescription } from '../onchain/pools/describe-parts.ts'
import { createFinding, type Finding } from './findings.ts'

/** Finds a key that could decide a payout. It asks the register, since loggers can be replaced after a design is made. */
export async function checkSigners(
  network: Readable,
  subject: string,
  feeds: readonly (FeedSpec | null | undefined)[],
): Promise<Finding[]> {
  const datasets = feeds.flatMap(feed => (feed ? listSignedDatasets(feed) : []))
  const distinct = new Map(datasets.map(({ options }) => [`${options['register']} ${options['sites']}`, options]))
  for (const options of distinct.values()) {
    // Strangers write feeds. One that names no register gets no evidence, so no key decides it.
    const register = `${options['register']}`
    const sites = `${options['sites']}`.split(',').filter(isHash)
    if (!isAddress(register) || sites.length < 2) continue
    const { readSigners } = await import('../onchain/gauge-signers.ts') // pages load the register's ABI only for gauges
    const signers = await unlessRefused(async () =>
      (await network.client.getCode({ address: register })) ? readSigners(network, register, sites) : [],
    )
    const control = 'value' in signers && findControl(signers.value)
    if (!control) continue
    const message = `${subject}: ${oneSignerText(control)}. Whoever holds it could decide the payout: ask the seller who that is`
    return [createFinding('one-signer', message, { ...control })]
  }
  return []
}

/** The same for a described cover, where one sentence must do. It asks nothing if the cover has no gauges. */
export async function hasOneSigner(network: Readable, parts: readonly PartDescription[]): Promise<boolean> {
  const feeds = parts.flatMap(part => [part, ...part.fallbacks]).map(({ untrusted }) => untrusted?.feed)
  return (await checkSigners(network, 'the cover', feeds)).length > 0
}
