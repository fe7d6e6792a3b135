import { describeOperators } from '@nexus/payout/control/operators'

import type { Suite } from '../chain/open.ts'
import { useSuite } from '../chain/suite.tsx'
import { useRead } from '../ui/read.ts'
import { fetchCards } from './cards.ts'
import { useControlWords } from './words.ts'

/** As JSON: viem's parser of signatures would add 4 kB to a payout's page. */
const abi = [
  {
    type: 'function',
    name: 'configuration',
    stateMutability: 'view',
    inputs: [{ type: 'uint32' }],
    outputs: [{ type: 'address[]' }, { type: 'uint8' }, { type: 'uint40' }, { type: 'uint40' }],
  },
] as const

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
