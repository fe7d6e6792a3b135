import type { Hex } from 'viem'
import { useSuite } from '../chain/suite.tsx'
import { Seller } from '../pools/seller.tsx'
import { coverTitle } from '../pools/titles.ts'
import { useRead } from '../ui/read.ts'
import { useProofWords } from './words.ts'

/** The seller, name and place of the offer. The payout does not wait for them. */
export function OfferName({ coverId }: { coverId: Hex }) {
  const words = useProofWords()
  const suite = useSuite()
  const { data } = useRead(`document of ${coverId}`, async () =>
    (await import('./read-offer.ts')).readOfferHead(suite, coverId),
  )
  return (
    <>
      {data && <Seller pool={data} />}
      <a href={`#/cover/${coverId}`} dir="auto">
        {data?.untrustedDocument
          ? coverTitle(words, { ...data, basket: null, untrusted: null })
          : words.say('paid.cover')}
      </a>
    </>
  )
}
