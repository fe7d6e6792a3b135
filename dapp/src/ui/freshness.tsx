import { useSuite } from '../chain/suite.tsx'
import * as formats from '../words/formats.ts'
import { useWords } from '../words/words.tsx'
import { oldestShown, useNewBlocks, useRead } from './read.ts'

/** Looks for new blocks, and says how old what is shown can be. */
export function Freshness() {
  const { say, locale } = useWords()
  const { client } = useSuite()
  const { data, readAt } = useRead('newest block', () => client.getBlock(), 30_000)
  useNewBlocks(() => client.getBlockNumber())
  if (!data) return null
  return (
    <p className="freshness">
      {say('freshness', {
        block: formats.moment(locale, Number(data.timestamp)),
        read: formats.moment(locale, oldestShown(readAt) / 1000),
      })}
    </p>
  )
}
