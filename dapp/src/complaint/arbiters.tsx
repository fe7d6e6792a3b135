import { grievanceContracts } from '@nexus/governance/grievance/contracts'
import { packRuling } from '@nexus/governance/grievance/ruling'
import { useState } from 'react'
import { type Address, bytesToHex, isAddressEqual, keccak256, toBytes } from 'viem'
import { useSuite } from '../chain/suite.tsx'
import type { Typed } from '../ui/form.tsx'
import { Choices, Field } from '../ui/form.tsx'
import { useLive } from '../ui/live.tsx'
import { Action } from '../wallet/action.tsx'
import type { Call } from '../wallet/send.ts'
import { Impossible } from '../wallet/sending.tsx'
import { useWallets } from '../wallet/wallets.ts'
import * as formats from '../words/formats.ts'
import { commitmentTo, committedRuling, keepRuling, type RulingFile } from './kept-ruling.ts'
import type { Complaint } from './read.ts'
import { useComplaintWords } from './words.ts'

interface ArbitersProps {
  complaint: Complaint
  changed: () => void
}

/** The steps of the arbiters of a complaint: each decides alone, and opens the decision once all have decided. */
export function Arbiters({ complaint, changed }: ArbitersProps) {
  const { say } = useComplaintWords()
  const suite = useSuite()
  const wallets = useWallets()
  const { caseId, instance } = complaint.view
  const { panels } = grievanceContracts(suite)
  const { data: isDecided } = useLive(`decided ${caseId} ${instance}`, ({ client }) =>
    client.readContract({ ...panels, functionName: 'areCommitsOver', args: [caseId, instance] }),
  )
  if (wallets.length === 0 || isDecided === undefined) return null
  return (
    <section>
      <h2>{say('arbiter.title')}</h2>
      <p>{say('arbiter.text')}</p>
      <div className="actions">
        {isDecided ? (
          <Open complaint={complaint} changed={changed} />
        ) : (
          <>
            <Decide complaint={complaint} changed={changed} />
            <Leave complaint={complaint} changed={changed} />
          </>
        )}
      </div>
    </section>
  )
}

/** Whether an account has a seat in the panel and has not used it. */
const isSeated = ({ view }: Complaint, account: Address): boolean =>
  view.seats.some(
    ({ instance, arbiter, state }) =>
      instance === view.instance && state === 'seated' && isAddressEqual(arbiter, account),
  )

function Decide({ complaint, changed }: ArbitersProps) {
  const { say, locale } = useComplaintWords()
  const suite = useSuite()
  const { view, asset } = complaint
  const [kept, setKept] = useState<RulingFile>()

  async function plan(account: Address, typed: Typed): Promise<Call[]> {
    if (!isSeated(complaint, account)) throw new Impossible(say('arbiter.other'))
    const quarters = typed('quarters')
    const ticked = typed('remedies').split(',')
    const ruling: RulingFile = {
      ...{ caseId: `${view.caseId}`, instance: view.instance, arbiter: account },
      ruling: packRuling({
        upheld: quarters !== 'none',
        quarters: quarters === 'none' ? 0 : Number(quarters),
        remedies: quarters === 'none' ? [] : view.requested.filter(remedy => ticked.includes(remedy)),
      }),
      reasonsHash: keccak256(toBytes(typed('reasons'))),
      salt: bytesToHex(crypto.getRandomValues(new Uint8Array(32))),
    }
    keepRuling(suite, ruling) // before the wallet can send it
    setKept(ruling)
    const args = [view.caseId, commitmentTo(suite, ruling)]
    return [{ ...grievanceContracts(suite).panels, functionName: 'commit', args }]
  }
  return (
    <Action
      button={say('arbiter.decide')}
      isMain
      name={`complaint.${view.caseId}.decide.${view.instance}`}
      plan={plan}
      result={say('arbiter.decided')}
      changed={changed}
    >
      <Choices
        label={say('arbiter.right')}
        name="quarters"
        options={['none', 4, 3, 2, 1, 0] as const}
        textOf={quarters =>
          quarters === 'none'
            ? say('arbiter.no')
            : say('arbiter.yes', {
                amount: formats.amount(locale, (view.claimedAssets * BigInt(quarters)) / 4n, asset),
              })
        }
      />
      {view.requested.length > 0 && (
        <Choices
          label={say('arbiter.orders')}
          name="remedies"
          isMany
          options={view.requested}
          textOf={remedy => say(`remedy.${remedy}`)}
        />
      )}
      <Field label={say('arbiter.reasons')} name="reasons" required rows={4} />
      <p>{say('arbiter.keep')}</p>
      {kept && (
        <p>
          <a
            download={`ruling-${kept.caseId}.json`}
            href={`data:application/json,${encodeURIComponent(JSON.stringify(kept))}`}
          >
            {say('arbiter.copy')}
          </a>
        </p>
      )}
    </Action>
  )
}

function Open({ complaint: { view }, changed }: ArbitersProps) {
  const { say, locale } = useComplaintWords()
  const suite = useSuite()
  async function plan(account: Address): Promise<Call[]> {
    const ruling = await committedRuling(suite, { ...view, arbiter: account })
    if (!ruling) throw new Impossible(say('arbiter.no-copy'))
    const args = [view.caseId, ruling.ruling, ruling.reasonsHash, ruling.salt]
    return [{ ...grievanceContracts(suite).panels, functionName: 'reveal', args }]
  }
  return (
    <Action
      button={say('arbiter.open')}
      isMain
      text={say('arbiter.open-text', { time: formats.moment(locale, view.deadline) })}
      name={`complaint.${view.caseId}.open.${view.instance}`}
      plan={plan}
      result={say('arbiter.opened')}
      changed={changed}
    />
  )
}

function Leave({ complaint, changed }: ArbitersProps) {
  const { say } = useComplaintWords()
  const suite = useSuite()
  const { caseId, instance } = complaint.view
  return (
    <Action
      button={say('arbiter.leave')}
      text={say('arbiter.leave-text')}
      name={`complaint.${caseId}.leave.${instance}`}
      plan={async account => {
        if (!isSeated(complaint, account)) throw new Impossible(say('arbiter.other'))
        return [{ ...grievanceContracts(suite).panels, functionName: 'recuse', args: [caseId] }]
      }}
      result={say('arbiter.left')}
      changed={changed}
    />
  )
}
