import { assetAt, parseAmount } from '@nexus/actions/asset'
import { requirePolicyBook } from '@nexus/chain/frozen'
import { type Quote, quoteTypedData } from '@nexus/cover/legacy/policy/quote'
import { quoteDocument } from '@nexus/cover/legacy/policy/quote-file'
import { bindableTerms, termsHash } from '@nexus/cover/terms/terms'
import { inputError } from '@nexus/kit/errors'
import { formatUtcSeconds, parseUtcSeconds } from '@nexus/kit/time'
import { manifestOf, openNetwork } from '../../shared/network.ts'
import { emit } from '../../shared/output.ts'
import { signerOf } from '../../shared/signer.ts'

import { nonceOf, poolOf } from '../../shared/suite.ts'
import { readTermsFile } from '../../shared/terms-file.ts'
import type { QuoteOptions } from '../quote-options.ts'

export async function signQuote(options: QuoteOptions): Promise<void> {
  const bindable = bindableTerms(await readTermsFile(options.terms))
  const manifest = manifestOf(options)
  const asset = options.rpc ? await assetAt(await openNetwork(options), bindable.asset) : null
  const offered: Quote = {
    termsHash: termsHash(bindable),
    holder: options.holder,
    premium: parseAmount(options.premium, asset),
    pool: poolOf(manifest, options.pool),
    nonce: nonceOf(options.nonce),
    expiry: parseUtcSeconds(options.expires),
  }
  if (offered.expiry + bindable.waitingSeconds > bindable.from)
    throw inputError(
      'expires-too-late',
      `invalid --expires ${options.expires}: the policy can be bought until ${formatUtcSeconds(bindable.from - bindable.waitingSeconds)} at the latest`,
      {
        lastMoment: formatUtcSeconds(bindable.from - bindable.waitingSeconds),
        expires: options.expires,
      },
    )
  const account = await signerOf(options)
  const { chainId } = manifest
  const book = requirePolicyBook(manifest)
  const signature = await account.signTypedData(quoteTypedData(chainId, book, offered))
  const document = quoteDocument({ chainId, book, quote: offered, underwriter: account.address, signature })
  emit(true, document, () => '')
}
