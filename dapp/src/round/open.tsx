import { accessManagerAbi } from '@nexus/chain/abi/AccessManager'
import { roundFactoryAbi } from '@nexus/chain/abi/RoundFactory'
import { type Address, type Log, parseEventLogs, toFunctionSelector } from 'viem'
import type { Suite } from '../chain/open.ts'
import { useSuite } from '../chain/suite.tsx'
import { addressIn } from '../ui/address.tsx'
import { Field, type Typed } from '../ui/form.tsx'
import type { Call } from '../wallet/send.ts'
import { Impossible, Sending } from '../wallet/sending.tsx'
import { planGate } from './gate.ts'
import { RoundFields, termsIn } from './terms.tsx'
import { useRoundWords } from './words.ts'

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
    const terms = termsIn(typed, Number((await suite.client.getBlock()).timestamp))
    if (!terms) throw new Impossible(say('new.dates'))
    const office = typed('office') ? addressIn(typed('office')) : account
    if (!office) throw new Impossible(say('run.bad-resident'))
    if (!(await canOpen(suite, account, factory))) throw new Impossible(say('new.no-power'))
    const gate = await planGate(suite, office)
    if (!gate) throw new Impossible(say('new.no-service'))
    const args = [{ ...terms, asset, reviewer: office, gate: gate.address }]
    return [...gate.calls, { address: factory, abi: roundFactoryAbi, functionName: 'openRound', args }]
  }

  return (
    <>
      <h1>{say('new.title')}</h1>
      <p>{say('new.text')}</p>
      <Sending name="round.new" hasDraft plan={plan} result={logs => <Opened logs={logs} />}>
        <RoundFields />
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
