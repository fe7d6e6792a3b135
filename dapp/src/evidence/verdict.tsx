import { formatLines } from '@nexus/kit/tables/bad-rows'
import { connect } from '@nexus/lib/connect'
import { describeVerdict } from '@nexus/payments/bridge/runs/describe-verdict'
import type { Hex } from 'viem'
import { Card } from '../ui/layout.tsx'
import { Facts } from '../ui/lists.tsx'
import { useLive } from '../ui/live.tsx'
import { Who } from '../ui/who.tsx'
import * as formats from '../words/formats.ts'
import { useEvidenceWords } from './words.ts'

/** What a verdict of the payment committee does to its run. Nothing for any other pack. */
export function Verdict({ aepId, feedId }: { aepId: Hex; feedId: Hex }) {
  const { say, locale } = useEvidenceWords()
  const { data, error, pending } = useLive(`verdict ${aepId}`, async ({ base, manifest, config }) => {
    const network = await connect(base, manifest)
    const publicStores = [...config.relayers]
    return (await describeVerdict({ ...network, manifest: { ...manifest, publicStores } }, { aepId, feedId })) ?? null
  })
  if (!data) return error ? pending : null
  const { provider, run } = data
  const money = (assets: bigint) => (run ? formats.amount(locale, assets, run.asset) : '')
  return (
    <Card title={say('verdict.title')}>
      <Facts rows={[[say('verdict.provider'), <Who key={provider} address={provider} />]]} />
      {run && (
        <Facts
          rows={[
            [say('verdict.run'), `${run.runId.slice(0, 10)}…${run.runId.slice(-6)}`],
            [say('verdict.ordered'), money(run.assets)],
            [say('verdict.paid'), money(run.paidAssets)],
            [say('verdict.returned'), money(run.returnedAssets)],
          ]}
        />
      )}
      {!run || typeof run.changes === 'string' ? (
        <p className="warning">{say('verdict.unread')}</p>
      ) : (
        run.changes.map(({ from, to, lines, assets }) => (
          <p key={from + to}>
            {say(from === 'paid' ? 'verdict.reverses' : to === 'paid' ? 'verdict.confirms' : 'verdict.returns', {
              lines: formatLines(lines),
              amount: money(assets),
            })}
          </p>
        ))
      )}
    </Card>
  )
}
