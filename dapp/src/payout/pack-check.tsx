import { type FetchedPack, fetchPack } from '@nexus/evidence/aep/open-pack'
import type { Hex } from 'viem'
import { useSuite } from '../chain/suite.tsx'
import { Readings } from '../index/readings.tsx'
import { messageOf } from '../ui/message.ts'
import { useRead } from '../ui/read.ts'
import { Check } from './check.tsx'
import { useCheckWords } from './check-words.ts'

/** The raw data behind a reading, as an operator keeps them, checked against the chain. */
export function PackCheck({ aepId }: { aepId: Hex }) {
  const { say } = useCheckWords()
  const { config } = useSuite()
  const { data, error } = useRead(`pack ${aepId}`, () => fetchPack(config.relayers, aepId))
  const isChecking = data === undefined && !error
  return (
    <Check
      title={say('check.data')}
      verdict={isChecking ? 'checking' : data ? 'holds' : 'not-checked'}
      why={error ? messageOf(error) : undefined}
    >
      {data && <PackView pack={data} />}
      {data === null && <p>{say('check.no-pack')}</p>}
    </Check>
  )
}

export function PackView({ pack: { url, inputs, claims } }: { pack: FetchedPack }) {
  const { say } = useCheckWords()
  return (
    <>
      <p>{say('check.data-text', { host: new URL(url).host })}</p>
      <Readings observations={claims.observations} />
      <ul>
        {inputs.map(({ name, url: from, licence, understood }) => (
          <li key={name}>
            {from?.startsWith('https://') ? (
              <a href={from} rel="noreferrer">
                {name}
              </a>
            ) : (
              name
            )}
            {understood && `: ${understood}`}
            {licence && ` (${licence})`}
          </li>
        ))}
      </ul>
      <p className="source">
        <a href={url} download>
          {say('check.download')}
        </a>
      </p>
    </>
  )
}
