import { railNumberIn, resolveMember } from '@nexus/governance/rail/rail-file'
import { readRequestsOf } from '@nexus/governance/rail/roster'
import { useState } from 'react'
import { type Address, getAddress, zeroAddress } from 'viem'
import { useSuite } from '../../chain/suite.tsx'
import { linkQuery } from '../../lists/use-listing.ts'
import { AddressField, addressIn } from '../../ui/address.tsx'
import { useNaming } from '../../ui/address-book.ts'
import { Choices, Field } from '../../ui/form.tsx'
import { useLive } from '../../ui/live.tsx'
import { Impossible } from '../../wallet/sending.tsx'
import { useMemberWords } from '../members/words.ts'
import { AccountName } from '../names.tsx'
import { useRailWords } from '../words.ts'
import { ActionForm, type FormProps } from './action-form.tsx'
import { useProposeWords } from './words.ts'

const wordsIn = (text: string) => text.split(/[\s,;]+/).filter(Boolean)

/** Accounts and the numbers of rails, one on each line. It shows the names that the reader knows them by. */
export function useMemberList(label: string, isRequired: boolean) {
  const { say } = useProposeWords()
  const { names } = useSuite().config
  const nameOf = useNaming()
  const [list, setList] = useState('')
  const members = wordsIn(list)
  const parsed = members.map(member => railNumberIn(member) ?? addressIn(member))
  const wrong = members[parsed.findIndex((member, n) => !member || parsed.indexOf(member) < n)]
  const known = members.flatMap(member => nameOf(member, names[member.toLowerCase()]) ?? []).join(', ')
  const field = (
    <>
      <Field
        label={label}
        hint={say('form.rail-founders')}
        rows={4}
        isCode
        required={isRequired}
        changed={setList}
        problem={wrong ? say('form.bad-founder', { account: wrong }) : ''}
      />
      {known && (
        <p className="source" key={known}>
          <bdi>{known}</bdi>
        </p>
      )}
    </>
  )
  return { members, field }
}

/** Whole addresses, because a part of one is easy to imitate. */
function AccountChoices({ label, accounts }: { label: string; accounts: readonly Address[] }) {
  const { names } = useSuite().config
  const nameOf = useNaming()
  return (
    <div className="said">
      <Choices
        label={label}
        name="chosen"
        isMany
        options={accounts}
        value={addressIn(linkQuery().get('account') ?? '')}
        textOf={account => `${nameOf(account, names[account.toLowerCase()]) ?? ''} ${account}`.trim()}
      />
    </div>
  )
}

export function AdmitForm(props: FormProps) {
  const { say } = useProposeWords()
  const words = useMemberWords()
  const suite = useSuite()
  const { data, pending } = useLive(`requests ${props.rail.id}`, network => readRequestsOf(network, props.rail))
  const asking = data?.requests.filter(({ proposalId }) => proposalId === null).map(({ account }) => account) ?? []
  const others = useMemberList(words.say(asking.length > 0 ? 'form.others' : 'form.accounts'), false)
  return (
    <ActionForm
      {...props}
      instead={!data && pending}
      action={async typed => {
        const named = [...wordsIn(typed('chosen')), ...others.members]
        if (named.length === 0) throw new Impossible(say('form.choose'))
        const accounts = await Promise.all(named.map(async one => getAddress(await resolveMember(suite, one))))
        return { kind: 'admit', accounts }
      }}
    >
      {asking.length > 0 && (
        <>
          <AccountChoices label={words.say('join.title')} accounts={asking} />
          <p className="source">{words.say('join.caution')}</p>
        </>
      )}
      {others.field}
      <p className="source">{words.say('form.no-names')}</p>
    </ActionForm>
  )
}

export function RemoveForm(props: FormProps) {
  const { say } = useProposeWords()
  const words = useMemberWords()
  const titles = useRailWords()
  return (
    <ActionForm
      {...props}
      action={typed => {
        const accounts = wordsIn(typed('chosen')).map(one => getAddress(one))
        if (accounts.length === 0) throw new Impossible(say('form.choose'))
        return { kind: 'remove', accounts }
      }}
    >
      <AccountChoices label={titles.say('rail.members')} accounts={props.rail.members.map(({ account }) => account)} />
      <p className="source">{words.say('form.no-names')}</p>
    </ActionForm>
  )
}

export function GuardianForm(props: FormProps) {
  const { say } = useMemberWords()
  const titles = useRailWords()
  const { guardian } = props.rail.settings
  const hasGuardian = guardian !== zeroAddress
  return (
    <ActionForm {...props} action={typed => ({ kind: 'setGuardian', guardian: addressIn(typed('guardian')) })}>
      {hasGuardian && (
        <p className="said">
          {titles.say('rail.guardian')}: <AccountName address={guardian} />
        </p>
      )}
      <AddressField
        label={say('form.guardian')}
        name="guardian"
        {...(hasGuardian ? { hint: say('form.no-guardian') } : { required: true })}
      />
    </ActionForm>
  )
}
