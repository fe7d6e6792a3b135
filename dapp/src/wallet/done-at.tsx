import { useSuite } from '../chain/suite.tsx'
import { useRead } from '../ui/read.ts'
import * as formats from '../words/formats.ts'
import { useWords } from '../words/words.tsx'

/** The browser shows a result again on later visits. Without its time, people could take it for a new one. */
export function DoneAt({ block }: { block: number }) {
  const { locale } = useWords()
  const { client } = useSuite()
  const { data } = useRead(`block ${block}`, () => client.getBlock({ blockNumber: BigInt(block) }))
  return data && <small>{formats.moment(locale, Number(data.timestamp))}</small>
}
