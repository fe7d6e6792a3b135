import { useState } from 'react'
import { type Address, isAddressEqual } from 'viem'
import { useSuite } from '../chain/suite.tsx'
import { useKept } from '../passkeys/kept.ts'
import { AddressField, addressIn } from '../ui/address.tsx'
import { Choices } from '../ui/form.tsx'
import { hasPasskeys } from '../wallet/passkey-choice.tsx'
import { Impossible, Sending } from '../wallet/sending.tsx'
import * as formats from '../words/formats.ts'
import type { Draft } from './draft.ts'
import { type Desk, filedWith, filingCalls, type Parties } from './file.ts'
import { hashOf, type Sealed } from './sealed.ts'
import { useComplaintWords } from './words.ts'

interface FileItProps {
  draft: Draft & { claim: Sealed }
  desk: Desk
  parties: Parties
  filed: () => void
}

/** For who has a wallet: files the complaint, for whoever wrote it. */
export function FileIt({ draft, desk, parties, filed }: FileItProps) {
  const { say, locale } = useComplaintWords()
  const suite = useSuite()
  const own = useKept(suite)?.account ?? null
  const [other, setOther] = useState<string | null>(parties.holder ? null : own)
  const { holder, isShared, seller } = parties
  if (!seller) return <p>{say('draft.no-seller')}</p>
  const typed = other === null ? '' : other.trim()
  const complainant = holder && other === null ? holder : addressIn(typed)

  const plan = (respondent: Address, to: Address) => async (account: Address) => {
    if ((await filedWith(suite, draft.claim)) !== null) {
      filed()
      throw new Impossible() // somebody else filed it meanwhile: the page shows what became of it
    }
    if (isAddressEqual(account, respondent) || isAddressEqual(to, respondent))
      throw new Impossible(say('draft.same-party'))
    const calls = await filingCalls(suite, account, draft, { complainant: to, respondent })
    if (calls) return calls
    const amount = formats.amount(locale, desk.depositAssets, desk.asset)
    throw new Impossible(say('draft.poor', { symbol: desk.asset.symbol, amount }))
  }
  const command = `nexus grievance open --about policy:${draft.cover} --compensation "${draft.amount} ${desk.asset.symbol}" --claim-file claim.txt`
  return (
    <>
      {holder ? (
        <Choices
          label={say('draft.to')}
          options={['holder', 'other'] as const}
          textOf={to => say(`draft.to-${to}`)}
          value="holder"
          changed={to => setOther(to === 'other' ? '' : null)}
        />
      ) : (
        isShared && <p>{say('draft.to-list')}</p>
      )}
      {(!holder || other !== null) && (
        <AddressField label={say('draft.account')} name="complainant" initial={other ?? ''} changed={setOther} />
      )}
      {complainant && (
        <Sending
          name={`complaint.${hashOf(draft.claim)}`}
          plan={plan(seller, complainant)}
          result={say('event.CaseOpened')}
          changed={filed}
          without={
            !hasPasskeys(suite) && (
              <>
                <p>{say('draft.command')}</p>
                <pre>{command}</pre>
              </>
            )
          }
        />
      )}
    </>
  )
}
