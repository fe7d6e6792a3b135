import { printable } from '@nexus/kit/printable'
import type { Hex } from 'viem'
import { useSuite } from '../chain/suite.tsx'
import { useRead } from '../ui/read.ts'
import { useProofWords } from './words.ts'

/** The name and place of the offer. The payout does not wait for them. */
export function OfferName({ coverId }: { coverId: Hex }) {
  const { say } = useProofWords()
  const suite = useSuite()
  const { data: document } = useRead(`document of ${coverId}`, async () => {
    const { readOffer } = await import('../pools/read.ts')
    return (await readOffer(suite, coverId)).untrustedDocument
  })
  return (
    <a href={`#/cover/${coverId}`} dir="auto">
      {document ? printable(`${document.name} · ${document.place.name}`) : say('paid.cover')}
    </a>
  )
}
