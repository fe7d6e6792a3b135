import { fundSafe } from '@nexus/governance/treasury/fund'
import {
  listTokens,
  readSafeStatement,
  type SafeMovement,
  safeMovementsCsv,
} from '@nexus/governance/treasury/statement'
import { connect } from '@nexus/lib/connect'
import { useState } from 'react'
import { ActionButton } from '../../actions/action-form.tsx'
import type { Suite } from '../../chain/open.ts'
import { useSuite } from '../../chain/suite.tsx'
import { useProposeWords } from '../../rail/propose/words.ts'
import { Card, Split } from '../../ui/layout.tsx'
import { useLive } from '../../ui/live.tsx'
import { Stats } from '../../ui/stats.tsx'
import { Who } from '../../ui/who.tsx'
import * as formats from '../../words/formats.ts'
import { Movements } from './movements.tsx'
import { PaymentRules } from './payment-rules.tsx'
import { useTreasuryWords } from './words.ts'

/** The largest table fits one page. */
const PAGE_SIZE = 64

async function readStatement({ base, manifest }: Suite, limit: number) {
  const network = await connect(base, manifest)
  return readSafeStatement(network, { tokens: listTokens(network), limit })
}

/** The balances and movements of the NVM's Safe. */
export function TreasuryTab() {
  const { say, locale } = useTreasuryWords()
  const forms = useProposeWords()
  const suite = useSuite()
  const [limit, setLimit] = useState(PAGE_SIZE)
  const { data, pending, again } = useLive(`statement of the Safe ${limit}`, one => readStatement(one, limit))
  if (!data) return pending
  function voteOf({ assets, decisionId }: SafeMovement) {
    if (decisionId) return <a href={`#/decision/${decisionId}`}>{say('decision')}</a>
    return assets < 0n && <strong>{say('no-decision')}</strong>
  }
  return (
    <>
      <Stats
        items={data.balances.map(({ asset, assets }) => ({
          label: say('balance', { symbol: asset.symbol }),
          value: formats.amount(locale, assets, asset),
        }))}
      />
      <Split
        isAsideFirst
        aside={
          <Card title={say('account')}>
            <p>
              <Who isFull address={data.safe} />
            </p>
            <PaymentRules />
            <p className="actions">
              <a className="button" href="#/decision/new/pay">
                {forms.say('nvm.pay')}
              </a>
              <a className="button" href="#/decision/new/payTable">
                {forms.say('nvm.payTable')}
              </a>
            </p>
            <ActionButton action={fundSafe} isSameRequest={() => false} changed={again} />
          </Card>
        }
      >
        <Movements
          page={data}
          pending={pending}
          symbols={data.balances.flatMap(({ asset }) => (asset.address ? asset.symbol : []))}
          voteOf={voteOf}
          showOlder={() => setLimit(limit * 5)}
          readCsv={async () => safeMovementsCsv((await readStatement(suite, Number.POSITIVE_INFINITY)).movements)}
        />
      </Split>
    </>
  )
}
