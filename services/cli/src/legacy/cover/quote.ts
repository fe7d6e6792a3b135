import { assetAt, parseAmount } from '@nexus/actions/asset'
import { type CoverQuote, coverQuoteTypedData } from '@nexus/cover/legacy/cover/quote'
import { quoteDocument } from '@nexus/cover/legacy/cover/quote-file'
import { coversOf } from '@nexus/cover/legacy/cover/read'
import { coverHash, coverMostAssets } from '@nexus/cover/terms/covers/terms'
import { inputError } from '@nexus/kit/errors'
import { formatUtcSeconds, parseUtcSeconds } from '@nexus/kit/time'
import { manifestOf, openNetwork } from '../../shared/network.ts'
import { emit } from '../../shared/output.ts'
import { signerOf } from '../../shared/signer.ts'
import { nonceOf, poolOf } from '../../shared/suite.ts'
import type { QuoteOptions } from '../quote-options.ts'
import { bindBy, loadParts, partsInFiles, readCoverTerms } from './terms-file.ts'

export async function signQuote(options: QuoteOptions): Promise<void> {
  const file = await readCoverTerms(options.terms)
  const manifest = manifestOf(options)
  const { book } = coversOf(manifest)
  const network = options.rpc ? await openNetwork(options) : null
  const parts = network ? await loadParts(network, file) : partsInFiles(file)
  if (!parts)
    throw inputError(
      'part-unknown',
      'a part of these terms is given by its hash: add --rpc to look it up, or name its file',
    )
  coverMostAssets(file.terms, parts) // refuses what the chain would not take
  const asset = network ? await assetAt(network, parts[0].terms.asset) : null
  const offered: CoverQuote = {
    coverHash: coverHash(file.terms),
    holder: options.holder,
    premium: parseAmount(options.premium, asset),
    pool: poolOf(manifest, options.pool),
    nonce: nonceOf(options.nonce),
    expiry: parseUtcSeconds(options.expires),
  }
  const last = bindBy(parts)
  if (offered.expiry > last)
    throw inputError(
      'expires-too-late',
      `invalid --expires ${options.expires}: the cover can be bought until ${formatUtcSeconds(last)} at the latest`,
      { lastMoment: formatUtcSeconds(last), expires: options.expires },
    )
  const account = await signerOf(options)
  const { chainId } = manifest
  const signature = await account.signTypedData(coverQuoteTypedData(chainId, book, offered))
  emit(true, quoteDocument({ chainId, book, quote: offered, underwriter: account.address, signature }), () => '')
}
