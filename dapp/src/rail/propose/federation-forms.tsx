import { listFederations } from '@nexus/governance/rail/list'
import { readOpenProposals } from '@nexus/governance/rail/open-proposals'
import { readContent } from '@nexus/governance/rail/read'
import { printable } from '@nexus/kit/printable'
import { getAddress } from 'viem'
import { AddressField } from '../../ui/address.tsx'
import { Choices } from '../../ui/form.tsx'
import { useLive } from '../../ui/live.tsx'
import { short } from '../../words/formats.ts'
import { titleOf } from '../titles.ts'
import { useRailWords } from '../words.ts'
import { ActionForm, type FormProps } from './action-form.tsx'
import { useProposeWords } from './words.ts'

export function EnvoyForm(props: FormProps) {
  const { say } = useProposeWords()
  const { data: others, pending } = useLive(`federations ${props.rail.id}`, suite => listFederations(suite, props.rail))
  if (!others) return pending
  const names = new Map(others.map(({ id, name }) => [`${id}`, printable(name)]))
  return (
    <ActionForm
      {...props}
      instead={others.length === 0 ? say('form.no-federation') : undefined}
      action={typed => ({
        kind: 'nameEnvoy',
        railId: BigInt(typed('other')),
        envoy: typed('envoy') ? getAddress(typed('envoy')) : null,
      })}
    >
      <Choices
        label={say('form.other-rail')}
        name="other"
        options={[...names.keys()]}
        textOf={id => `${id}: ${names.get(id)}`}
      />
      <AddressField label={say('form.envoy')} name="envoy" />
    </ActionForm>
  )
}

const SUPPORTS = { for: 'vote.yes', against: 'vote.no', abstain: 'vote.abstain' } as const

export function VoteInRailForm(props: FormProps) {
  const { say } = useProposeWords()
  const words = useRailWords()
  const { data: proposals, pending } = useLive(`federation proposals ${props.rail.id}`, async suite => {
    const [others, open] = await Promise.all([listFederations(suite, props.rail), readOpenProposals(suite)])
    const theirs = open.filter(({ rail }) => others.some(({ id }) => id === rail.id))
    return Promise.all(theirs.map(async one => ({ ...one, ...(await readContent(suite, one.rail, one.created)) })))
  })
  if (!proposals) return pending
  const titles = new Map(
    proposals.map(({ rail, created: { proposalId }, calls }) => [
      `${rail.id} ${proposalId}`,
      `${printable(rail.name)}: ${titleOf(words, calls)} (${short(`${proposalId}`)})`,
    ]),
  )
  return (
    <ActionForm
      {...props}
      instead={titles.size === 0 ? say('form.no-other-proposal') : undefined}
      action={typed => {
        const [railId = 0n, proposalId = 0n] = typed('proposal').split(' ').map(BigInt)
        return { kind: 'voteInRail', railId, proposalId, support: typed('support') as keyof typeof SUPPORTS } // one of the choices
      }}
    >
      <Choices
        label={say('form.other-proposal')}
        name="proposal"
        options={[...titles.keys()]}
        textOf={key => titles.get(key) ?? key}
      />
      <Choices
        label={say('form.support')}
        name="support"
        options={['for', 'against', 'abstain'] as const}
        textOf={support => words.say(SUPPORTS[support])}
      />
    </ActionForm>
  )
}
