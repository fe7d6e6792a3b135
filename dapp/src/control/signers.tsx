import { describeOperators } from '@nexus/payout/control/operators'
import { parseAbi } from 'viem'
import type { Suite } from '../chain/open.ts'
import { useSuite } from '../chain/suite.tsx'
import { useRead } from '../ui/read.ts'
import { fetchCards } from './cards.ts'
import { useControlWords } from './words.ts'

const abi = parseAbi(['function configuration(uint32) view returns (address[], uint8, uint40, uint40)'])

async function readSigners({ client, manifest }: Suite, configVersion: number) {
  const [[operators, quorum], published] = await Promise.all([
    client.readContract({ address: manifest.registry, abi, functionName: 'configuration', args: [configVersion] }),
    fetchCards(),
  ])
  const committee = { size: operators.length, quorum }
  if (published.length === 0) return describeOperators(committee, [])
  const { selectCards } = await import('@nexus/runtime/network/card')
  return describeOperators(committee, [...(await selectCards(published, manifest, operators)).values()])
}

/** Who runs the committee that signed a reading, which may not be today's. */
export function Signers({ configVersion }: { configVersion: number }) {
  const suite = useSuite()
  const { say } = useControlWords()
  const { data } = useRead(`signers ${configVersion}`, () => readSigners(suite, configVersion))
  return (
    <p className="run-by">
      {data?.map(({ key, values }) => say(key, values)).join(' ')} <a href="#/operators">{say('control.title')}</a>
    </p>
  )
}
