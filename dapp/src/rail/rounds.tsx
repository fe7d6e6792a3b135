import { quadraticRoundAbi } from '@nexus/chain/abi/QuadraticRound'
import { assetAt } from '@nexus/cover/onchain/asset'
import { readRound } from '@nexus/funding/chain/round'
import type { RailView } from '@nexus/governance/rail/read'
import type { Address } from 'viem'
import type { Suite } from '../chain/open.ts'
import { phaseText } from '../round/phase.ts'
import { roundsOn } from '../round/read.ts'
import { useRoundWords } from '../round/words.ts'
import { Card } from '../ui/layout.tsx'
import { useLive } from '../ui/live.tsx'
import * as formats from '../words/formats.ts'
import { FetchDue } from './fetch-due.tsx'
import { RoundName } from './names.tsx'
import { Row } from './row.tsx'
import { useRailWords } from './words.ts'

export function Rounds({ rail, changed }: { rail: RailView; changed: () => void }) {
  const { say } = useRailWords()
  return (
    <Card title={say('rail.rounds')}>
      {rail.rounds.length === 0 && <p>{say('rail.no-rounds')}</p>}
      <ul className="rows">
        {rail.rounds.toReversed().map(address => (
          <Round key={address} address={address} treasury={rail.treasury} changed={changed} />
        ))}
      </ul>
    </Card>
  )
}

/** A round, and the part of its matching pool that goes back to the treasury. */
async function readWithRefund(suite: Suite, address: Address, treasury: Address) {
  const round = await readRound(roundsOn(suite), address)
  const call = { address, abi: quadraticRoundAbi, args: [treasury] } as const
  const isOver = round.status === 'matched' || round.status === 'cancelled'
  const [asset, assets] = await Promise.all([
    assetAt(suite, round.terms.asset),
    isOver ? suite.client.readContract({ ...call, functionName: 'refundablePool' }) : 0n,
  ])
  return { round, due: { assets, asset, calls: [{ ...call, functionName: 'refundPool' }] } }
}

function Round({ address, treasury, changed }: { address: Address; treasury: Address; changed: () => void }) {
  const words = useRoundWords()
  const read = useLive(`round ${address} of ${treasury}`, suite => readWithRefund(suite, address, treasury))
  return (
    <Row href={`#/round/${address}`} name={<RoundName address={address} />} read={read}>
      {({ round, due }) => (
        <>
          <p>
            {formats.amount(words.locale, round.poolAssets, due.asset)} {words.say('round.pool')}.
          </p>
          <p className="source">{phaseText(words, round)}</p>
          <FetchDue treasury={treasury} from={address} due={due} changed={changed} />
        </>
      )}
    </Row>
  )
}
