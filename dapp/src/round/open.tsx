import { accessManagerAbi } from '@nexus/chain/abi/AccessManager'
import { attestationGateAbi } from '@nexus/chain/abi/AttestationGate'
import { roundFactoryAbi } from '@nexus/chain/abi/RoundFactory'
import { readAttestationService, registerSchemaCall } from '@nexus/funding/chain/eas'
import {
  type Address,
  concat,
  encodeDeployData,
  getContractAddress,
  type Hex,
  isAddress,
  type Log,
  parseEventLogs,
  toFunctionSelector,
  zeroAddress,
  zeroHash,
} from 'viem'
import type { Suite } from '../chain/open.ts'
import { useSuite } from '../chain/suite.tsx'
import type { Typed } from '../ui/form.tsx'
import { Field } from '../ui/form.tsx'
import type { Call } from '../wallet/send.ts'
import { Impossible, Sending } from '../wallet/sending.tsx'
import { useRoundWords } from './words.ts'

/** Puts contracts at addresses that follow from their code. Each network that Nexus is deployed to has it. */
const FACTORY: Address = '0x914d7Fec6aaC8cd542e72Bca78B30650d45643d7'
/** Who is confirmed counts: there are no better and worse attestations here. */
const THRESHOLD = 1n
const DAY = 86_400

const days = ['apply', 'from', 'until', 'review', 'payout'] as const
type Day = (typeof days)[number]

/** Midnight, when a day begins, or ends. */
const timeOf = (date: string, day: Day): number => Date.parse(`${date}T00:00:00Z`) / 1_000 + (day === 'from' ? 0 : DAY)

/** Loaded when it is needed. */
async function readBytecode(): Promise<Hex> {
  const [read] = Object.values(
    import.meta.glob<Hex>('../../../services/chain/generated/artifacts/AttestationGate.json', { import: 'bytecode' }),
  )
  if (!read) throw new Error('the page was built without the code of the gate')
  return read()
}

/** The contract that decides who counts as a person: the same for all rounds of an office, made once. */
async function gateOf(
  attestations: Address,
  schema: Hex,
  attester: Address,
): Promise<{ address: Address; call: Call }> {
  const initCode = encodeDeployData({
    ...{ abi: attestationGateAbi, bytecode: await readBytecode() },
    args: [attestations, schema, attester, THRESHOLD, zeroAddress, zeroHash, 0],
  })
  const address = getContractAddress({ opcode: 'CREATE2', from: FACTORY, salt: zeroHash, bytecode: initCode })
  const data = concat([zeroHash, initCode])
  return { address, call: { address: FACTORY, abi: [], functionName: '', args: [], data } }
}

/** Whether the institutions let an account open rounds. */
async function canOpen({ client, manifest }: Suite, account: Address, factory: Address): Promise<boolean> {
  const item = roundFactoryAbi.find(one => one.type === 'function' && one.name === 'openRound')
  if (!item) throw new Error('the factory opens no rounds')
  const [isAllowed] = await client.readContract({
    ...{ address: manifest.accessManager, abi: accessManagerAbi, functionName: 'canCall' },
    args: [account, factory, toFunctionSelector(item)],
  } as const)
  return isAllowed
}

/** A city opens a round here, without a file of terms. */
export function OpenRoundPage() {
  const { say } = useRoundWords()
  const suite = useSuite()

  async function plan(account: Address, typed: Typed): Promise<Call[]> {
    const { factory, attestations } = suite.manifest.funding ?? {}
    const [asset] = Object.values(suite.manifest.assets)
    if (!factory || !attestations || !asset) throw new Impossible(say('new.no-service'))
    const [apply = 0, from = 0, until = 0, review = 0, payout = 0] = days.map(day => timeOf(typed(day), day))
    const { timestamp } = await suite.client.getBlock()
    const isInOrder = Number(timestamp) < apply && apply <= from && from < until && until < review && review < payout
    if (!isInOrder) throw new Impossible(say('new.dates'))
    const office = typed('office') || account
    if (!isAddress(office, { strict: false })) throw new Impossible(say('run.bad-resident'))
    if (!(await canOpen(suite, account, factory))) throw new Impossible(say('new.no-power'))
    const service = await readAttestationService(suite.client, attestations)
    if (service.kind === 'no-contract') throw new Impossible(say('new.no-service'))
    const register = service.kind === 'eas' && !service.isRegistered ? [registerSchemaCall(service.registry)] : []
    const gate = await gateOf(attestations, service.schema, office)
    const isThere = await suite.client.getCode({ address: gate.address })
    const terms = {
      ...{ asset, variant: 0, capBps: Number(typed('cap')) * 100, applyUntil: apply, contributeFrom: from },
      ...{ contributeUntil: until, reviewUntil: review, payoutUntil: payout, reviewer: office, gate: gate.address },
      ...{ results: zeroAddress, postedParameter: 0n, milestoneBps: [10_000], others: [] },
      metadataURI: `data:,${encodeURIComponent(typed('name'))}`,
    }
    const open: Call = { address: factory, abi: roundFactoryAbi, functionName: 'openRound', args: [terms] }
    return [...register, ...(isThere ? [] : [gate.call]), open]
  }

  return (
    <>
      <h1>{say('new.title')}</h1>
      <p>{say('new.text')}</p>
      <Sending name="round.new" plan={plan} result={logs => <Opened logs={logs} />}>
        <Field label={say('new.name')} name="name" required maxLength={200} />
        <Field label={say('rules.apply')} name="apply" required type="date" />
        <Field label={say('new.from')} name="from" required type="date" />
        <Field label={say('new.until')} name="until" required type="date" />
        <Field label={say('rules.review')} name="review" required type="date" />
        <Field label={say('rules.payout')} name="payout" required type="date" />
        <Field label={say('new.cap')} name="cap" required type="number" min={1} max={100} defaultValue={50} />
        <Field label={say('new.office')} name="office" isCode />
        <p>{say('new.wallet')}</p>
      </Sending>
    </>
  )
}

function Opened({ logs }: { logs: readonly Log[] }) {
  const { say } = useRoundWords()
  const [opened] = parseEventLogs({ abi: roundFactoryAbi, eventName: 'RoundOpened', logs: [...logs] })
  return <p>{opened && <a href={`#/round/${opened.args.round}`}>{say('new.done')}</a>}</p>
}
