import { defaultGate } from '@nexus/funding/chain/network'
import { type RoundOnChain, readRound } from '@nexus/funding/chain/round'
import { canRefundFunders, FORFEITS_TO_FUNDERS } from '@nexus/funding/chain/terms'
import { isRegister } from '@nexus/funding/residents/register'
import type { RailView } from '@nexus/governance/rail/read'
import { useState } from 'react'
import { type Address, isAddressEqual } from 'viem'
import type { Suite } from '../../chain/open.ts'
import { useSuite } from '../../chain/suite.tsx'
import { readTitle } from '../../round/dossier.ts'
import { planGate } from '../../round/gate.ts'
import { roundsOn } from '../../round/read.ts'
import { RoundFields, termsIn } from '../../round/terms.tsx'
import { useRoundWords } from '../../round/words.ts'
import { AddressField, addressIn } from '../../ui/address.tsx'
import { Choices, Field, type Typed } from '../../ui/form.tsx'
import { useLive } from '../../ui/live.tsx'
import { keepOnce } from '../../ui/read.ts'
import { Impossible, Sending } from '../../wallet/sending.tsx'
import { nameWithId, roundName } from '../names.tsx'
import { ActionForm, type FormProps } from './action-form.tsx'
import { useBudgetAmount } from './budget-amount.tsx'
import { useProposeWords } from './words.ts'

const ONE_BPS = 10_000
const MAX_MILESTONES = 6

/** The last part takes what the division leaves. */
function equalParts(count: number): number[] {
  const part = Math.floor(ONE_BPS / count)
  return [...Array<number>(count - 1).fill(part), ONE_BPS - part * (count - 1)]
}

export function OpenRoundForm(props: FormProps) {
  const { rail } = props
  const { say } = useProposeWords()
  const round = useRoundWords()
  const suite = useSuite()
  const { assets, field, missing } = useBudgetAmount(rail)
  /** A gate that must be created before a round can name it. */
  const [newGate, setNewGate] = useState<Awaited<ReturnType<typeof planGate>>>(null)
  const usualGate = defaultGate(suite.manifest)

  async function gateOf(office: Address | null): Promise<Address> {
    if (!office && usualGate) return usualGate
    if (office && (await isRegister(suite, office))) return office
    const gate = office && (await planGate(suite, office))
    if (!gate) throw new Impossible(round.say('new.no-service'))
    if (gate.calls.length === 0) return gate.address
    setNewGate(gate)
    throw new Impossible(say('form.gate-first'))
  }

  async function action(typed: Typed) {
    setNewGate(null)
    const terms = termsIn(typed, Number((await suite.client.getBlock()).timestamp))
    if (!terms) throw new Impossible(round.say('new.dates'))
    if (!rail.budget) throw new Impossible(say('refused.no-budget'))
    const own = {
      asset: rail.budget.asset.address,
      capBps: terms.capBps + ((await canRefundFunders(roundsOn(suite))) ? FORFEITS_TO_FUNDERS : 0),
      milestoneBps: equalParts(Number(typed('parts'))),
      reviewer: addressIn(typed('reviewer')) ?? rail.timelock,
      gate: await gateOf(addressIn(typed('office'))),
    }
    return { kind: 'openRound', terms: { ...terms, ...own }, assets } as const
  }
  return (
    <ActionForm
      {...props}
      instead={missing}
      action={action}
      remedy={
        newGate && (
          <Sending name={`gate.${newGate.address}`} plan={async () => newGate.calls} result={say('form.gate-made')} />
        )
      }
    >
      <RoundFields />
      {field}
      <Field
        label={say('form.parts')}
        name="parts"
        required
        type="number"
        min={1}
        max={MAX_MILESTONES}
        defaultValue={1}
      />
      <AddressField
        label={say('form.office')}
        name="office"
        {...(usualGate ? { hint: say('form.usual-office') } : { required: true })}
      />
      <AddressField label={say('form.reviewer')} hint={say('form.members-review')} name="reviewer" />
    </ActionForm>
  )
}

/** The rail's rounds, newest first, with the titles of their dossiers by hash. */
async function readRounds(suite: Suite, rail: RailView) {
  const rounds = await Promise.all(rail.rounds.toReversed().map(address => readRound(roundsOn(suite), address)))
  const dossiers = rounds.flatMap(({ applications, projects }) => [...applications, ...projects])
  const titles = await Promise.all(
    dossiers.map(async ({ uri, dossierHash }) => {
      const title = await keepOnce(`title ${dossierHash} ${uri}`, () => readTitle(uri, dossierHash))
      return [dossierHash, title && `“${title}”`] as const
    }),
  )
  return { rounds, titles: new Map(titles) }
}

/** Chooses one of the rail's rounds for which an action is possible. The newest is chosen at first. */
function useRound({ rail }: FormProps, isPossible: (round: RoundOnChain) => boolean) {
  const { say } = useProposeWords()
  const { data, pending } = useLive(`rounds ${rail.rounds.join()}`, suite => readRounds(suite, rail))
  const [chosen, setChosen] = useState<Address>()
  const rounds = data?.rounds.filter(isPossible) ?? []
  const round = rounds.find(({ address }) => address === chosen) ?? rounds[0]
  const field = (
    <Choices
      key={rounds.length}
      label={say('form.round')}
      options={rounds.map(({ address }) => address)}
      textOf={address => roundName(rounds.find(one => one.address === address)?.terms.metadataURI, address)}
      value={round?.address ?? null}
      changed={setChosen}
    />
  )
  const missing = data ? !round && <p role="note">{say('none.round')}</p> : pending
  return { round, address: round?.address ?? '0x', titles: data?.titles, field, missing }
}

export function FundRoundForm(props: FormProps) {
  const { address, ...rounds } = useRound(props, one => one.status === 'open' && one.timestamp < one.terms.reviewUntil)
  const { assets, field, missing } = useBudgetAmount(props.rail)
  return (
    <ActionForm
      {...props}
      instead={missing ?? rounds.missing}
      action={() => ({ kind: 'fundRound', round: address, assets })}
    >
      {rounds.field}
      {field}
    </ActionForm>
  )
}

const isReviewer = ({ rail }: FormProps, { terms }: RoundOnChain) => isAddressEqual(terms.reviewer, rail.timelock)

const VERDICTS = ['accept', 'reject', 'later'] as const

export function ReviewForm(props: FormProps) {
  const { say } = useProposeWords()
  const { round, address, titles, field, missing } = useRound(
    props,
    one => isReviewer(props, one) && one.phase === 'application' && one.applications.length > 0,
  )
  const applications = round?.applications ?? []
  // The name of a field has the dossier, so a verdict does not pass to one that replaces it.
  const nameOf = ({ applicant, dossierHash }: (typeof applications)[number]) => `${address} ${applicant} ${dossierHash}`
  function action(typed: Typed) {
    const having = (verdict: string) =>
      applications.filter(one => typed(nameOf(one)) === verdict).map(({ applicant }) => applicant)
    const [accept, reject] = [having('accept'), having('reject')]
    if (accept.length + reject.length === 0) throw new Impossible(say('form.choose'))
    return { kind: 'review', round: address, accept, reject } as const
  }
  return (
    <ActionForm {...props} instead={missing} action={action}>
      {field}
      {applications.map(application => (
        <Choices
          key={nameOf(application)}
          label={nameWithId(titles?.get(application.dossierHash), application.applicant)}
          name={nameOf(application)}
          options={VERDICTS}
          textOf={verdict => say(`form.${verdict}`)}
          value="later"
        />
      ))}
    </ActionForm>
  )
}

const unreleased = ({ projects, terms }: RoundOnChain) =>
  projects.filter(one => one.status === 'accepted' && !one.forfeited && one.released < terms.milestoneBps.length)

export function ReleaseForm(props: FormProps) {
  const { say } = useProposeWords()
  const { round, address, titles, field, missing } = useRound(
    props,
    one => isReviewer(props, one) && one.status === 'matched' && unreleased(one).length > 0,
  )
  const labels = new Map(
    (round ? unreleased(round) : []).map(one => [
      one.projectId,
      nameWithId(titles?.get(one.dossierHash), one.recipient),
    ]),
  )
  return (
    <ActionForm
      {...props}
      instead={missing}
      action={typed => {
        if (!typed('project')) throw new Impossible(say('form.choose'))
        return { kind: 'releaseMany', round: address, projectIds: typed('project').split(',').map(Number) }
      }}
    >
      {field}
      <Choices
        key={address}
        label={say('form.project')}
        name="project"
        isMany
        options={[...labels.keys()]}
        textOf={id => labels.get(id) ?? ''}
      />
    </ActionForm>
  )
}
