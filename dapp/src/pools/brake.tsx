import { type Brake, type BrakeScope, readBrake } from '@nexus/cover/onchain/brake'
import { useLive } from '../ui/live.tsx'
import { printableLines } from '../ui/untrusted.ts'
import * as formats from '../words/formats.ts'
import { keepingTerms } from './read.ts'
import { usePoolsWords } from './words.ts'

export const useBrake = (scope: BrakeScope) => useLive(`brake ${scope}`, suite => readBrake(keepingTerms(suite), scope))

/** Says that deposits and sales are stopped, until when, and why. */
export function BrakeNote({ brake }: { brake: Brake }) {
  const { say, locale } = usePoolsWords()
  const { contract, until } = brake
  const { data: reason } = useLive(`reason of brake ${contract} ${until}`, async suite => {
    const { readBrakeReason } = await import('@nexus/governance/brake-notice')
    return readBrakeReason(suite, brake)
  })
  return (
    <p role="alert">
      <strong>
        {until === null ? say('brake.ended') : say('brake.paused', { until: formats.moment(locale, until) })}
      </strong>{' '}
      {say('brake.goes-on')}{' '}
      {reason?.untrustedReason && (
        <>
          {say('brake.reason')}{' '}
          <q>
            <bdi>{printableLines(reason.untrustedReason)}</bdi>
          </q>{' '}
        </>
      )}
      {reason?.decisionId && <a href={`#/decision/${reason.decisionId}`}>{say('brake.decision')}</a>}
    </p>
  )
}
