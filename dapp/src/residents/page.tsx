import { parseCode } from '@nexus/funding/residents/code'
import { describeRegister, isVotingOver } from '@nexus/funding/residents/credits'
import { type Register, readResident } from '@nexus/funding/residents/register'
import { useEffect, useRef } from 'react'
import type { Address } from 'viem'
import { useSuite } from '../chain/suite.tsx'
import { rememberRegister } from '../passkeys/clerk.ts'
import { type Kept, keep, useKept } from '../passkeys/kept.ts'
import { isOwner, useAccount } from '../passkeys/state.ts'
import { Stop, Trusted } from '../passkeys/trusted.tsx'
import { Card, Page, Split } from '../ui/layout.tsx'
import { Facts } from '../ui/lists.tsx'
import { useLive } from '../ui/live.tsx'
import * as formats from '../words/formats.ts'
import { RoundBallot } from './ballot.tsx'
import { UseLetter } from './letter.tsx'
import { useResidentWords } from './words.ts'
import '../passkeys/passkeys.css'

/** Where a letter leads: a resident uses its code, spreads her credits, and names people who can recover her account. */
export function ResidentPage({ address, code }: { address: Address; code: string }) {
  const { say } = useResidentWords()
  const suite = useSuite()
  const kept = useKept(suite)
  const { data: register, pending } = useLive(`register ${address}`, () => describeRegister(suite, address))
  const own = useLive(
    `resident ${address} ${kept?.account}`,
    async () => kept && readResident(suite, address, kept.account),
  )
  // Only the first answer is awaited: a new account is read again while its letter's form is in use.
  const isKnown = useRef(false)
  isKnown.current ||= own.data !== undefined
  if (!register) return pending
  if (own.error || !isKnown.current) return own.pending
  const resident = own.data && !own.data.hasLeft ? own.data : null
  const isOthersLetter = resident && (parseCode(code)?.id ?? resident.id) !== resident.id
  const open = register.credits.filter(({ phase }) => !isVotingOver(phase))
  const last = register.rounds.at(-1)
  const isVoter = kept && resident && !isOthersLetter
  const aside = (
    <>
      {isVoter && <Recovery kept={kept} register={address} />}
      {resident && (
        <button type="button" onClick={() => keep(suite, null)}>
          {say('switch')}
        </button>
      )}
      <Counts counts={register.counts} />
    </>
  )
  return (
    <Page className="passkeys" title={say('title')} lead={say('lead')}>
      {own.data?.hasLeft && <p role="alert">{say('not-resident')}</p>}
      {isOthersLetter && <p role="alert">{say('other-resident')}</p>}
      <Split aside={aside}>
        {!resident && (
          <Card>
            <UseLetter key={code} register={register} code={code} changed={own.again} />
          </Card>
        )}
        {isVoter && open.length === 0 && (
          <p>
            {say('no-round')} {last && <a href={`#/round/${last}`}>{say('results')}</a>}
          </p>
        )}
        {isVoter &&
          open.map(credits => (
            <RoundBallot key={`${credits.round} ${resident.id}`} credits={credits} id={resident.id} />
          ))}
      </Split>
    </Page>
  )
}

function Recovery({ kept, register }: { kept: Kept; register: Address }) {
  const { say } = useResidentWords()
  const { data: state, again, pending } = useAccount(kept.account)
  useEffect(() => rememberRegister(kept.account, register), [kept.account, register])
  if (!state) return pending
  const props = { account: kept.account, state, changed: again }
  return (
    <Card>
      {isOwner(kept, state) && (
        <>
          <Stop {...props} />
          <Trusted {...props} />
        </>
      )}
      <p>
        {say('recovery')} <a href="#/me">{say('account')}</a>
      </p>
    </Card>
  )
}

function Counts({ counts }: Pick<Register, 'counts'>) {
  const { say, locale } = useResidentWords()
  const names = ['residents', 'left', 'lettersUsed', 'lettersReplaced'] as const
  return (
    <Card title={say('counts')}>
      <Facts isAmounts rows={names.map(name => [say(`counts.${name}`), formats.number(locale, `${counts[name]}`)])} />
    </Card>
  )
}
